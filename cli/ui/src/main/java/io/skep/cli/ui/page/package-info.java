/** Turns the latest readings into the JSON document that the page renders. Has no side effects. */
@NullMarked
package io.skep.cli.ui.page;

import org.jspecify.annotations.NullMarked;
