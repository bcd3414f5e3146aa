/** Resources, data sources and functions of Terraform providers. */
package io.skep.cli.scenarios.providers;
