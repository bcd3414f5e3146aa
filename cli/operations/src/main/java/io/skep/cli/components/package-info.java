/** The composition root: the resource types, block types and ordering rules of all modules. */
@NullMarked
package io.skep.cli.components;

import org.jspecify.annotations.NullMarked;
