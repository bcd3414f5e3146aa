/** skep's archives and packages, and its set-up in editors. */
@NullMarked
package io.skep.cli.acceptance.installation;

import org.jspecify.annotations.NullMarked;
