/** The one judgement of health, behind {@code status}, {@code doctor}, the metrics and the page. Prints nothing. */
@NullMarked
package io.skep.cli.health;

import org.jspecify.annotations.NullMarked;
