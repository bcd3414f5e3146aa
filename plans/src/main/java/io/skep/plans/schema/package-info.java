/**
 * Schemas that define which attributes and nested blocks a block accepts and how a resource's attributes are compared,
 * with the decoder that validates blocks against them.
 */
@NullMarked
package io.skep.plans.schema;

import org.jspecify.annotations.NullMarked;
