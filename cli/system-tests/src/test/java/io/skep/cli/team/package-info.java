/** Tests in which several users have their own checkouts and share one state. */
@NullMarked
package io.skep.cli.team;

import org.jspecify.annotations.NullMarked;
