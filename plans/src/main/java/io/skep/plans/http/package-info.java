/** The HTTP client for state backends, cloud APIs and downloads. */
@NullMarked
package io.skep.plans.http;

import org.jspecify.annotations.NullMarked;
