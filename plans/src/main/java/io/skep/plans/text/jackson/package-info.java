/**
 * A Jackson data format for HCL. Code that reads and writes JSON with Jackson can read and write HCL with {@link
 * io.skep.plans.text.jackson.HclMapper}.
 *
 * <p>A file is an object. Its attributes come first, in source order, followed by its block types in order of first
 * occurrence. A block type without labels maps to its body, or to a list of bodies if it occurs several times. Labels
 * nest as in HCL's JSON syntax: {@code host "a" {}} is <code>{"host": {"a": {}}}</code>. Blocks with different labels
 * share that object, and blocks with the same labels form a list. If blocks of one type have different numbers of
 * labels, the type maps to a list of such objects. A property declared as a collection is always bound as one; see
 * {@link io.skep.plans.text.jackson.HclLabel} for labels of its elements.
 */
@NullMarked
package io.skep.plans.text.jackson;

import org.jspecify.annotations.NullMarked;
