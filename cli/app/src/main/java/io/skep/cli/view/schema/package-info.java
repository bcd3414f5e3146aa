/** Renders the schema of topologies as a JSON Schema, for editors and validators. */
@NullMarked
package io.skep.cli.view.schema;

import org.jspecify.annotations.NullMarked;
