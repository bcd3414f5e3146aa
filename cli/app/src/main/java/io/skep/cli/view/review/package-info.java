/** Renders a plan for reviewers who have no terminal: as a web page and as a pull request comment. */
@NullMarked
package io.skep.cli.view.review;

import org.jspecify.annotations.NullMarked;
