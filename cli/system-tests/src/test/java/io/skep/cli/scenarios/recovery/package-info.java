/** Recovery from lost managers, broken swarms and killed runs. */
@NullMarked
package io.skep.cli.scenarios.recovery;

import org.jspecify.annotations.NullMarked;
