/** Tests that run whole commands against simulated or fake hosts. Each subpackage covers one feature. */
package io.skep.cli.scenarios;
