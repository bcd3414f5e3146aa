package io.skep.cli.view.brief;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.stream.Stream;

/** An instance of a block that a plan creates, with the values that the user gave it and its nested blocks. */
record NewBlock(Address address, List<String> notes, Entries values) {

    /** Returns a copy that has a note in place of an attribute. */
    NewBlock summarizing(String attribute, String note) {
        return new NewBlock(
                address,
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                values.with(attribute, Value.NOTHING));
    }
}
