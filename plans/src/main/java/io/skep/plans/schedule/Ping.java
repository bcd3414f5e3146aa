package io.skep.plans.schedule;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The {@code ping} block of a backup, a drill or a scheduled job: the URLs that its timer calls after a run. */
public record Ping(MaybeKnown<String> success, MaybeKnown<String> failure) {
    public static final String BLOCK = "ping";

    /** The names of the block's fields. */
    public static final List<String> OUTCOMES = List.of("success", "failure");

    public static final Schema SCHEMA = Schema.of(
            Attribute.optional(
                    "success", new Type.Text(), "A URL to call after each run that succeeds. Must be sensitive."),
            Attribute.optional(
                    "failure", new Type.Text(), "A URL to call after each run that fails. Must be sensitive."));

    /** A URL that was read from a file may end with a line break. */
    private static final Pattern URL = Pattern.compile("https?://[^\\s/]\\S*\\s*");

    /** Returns what is wrong with the block in a spec, without showing a URL. */
    public static Optional<String> problem(Value owner) {
        if (!(owner instanceof Entries fields && fields.get(BLOCK) instanceof Entries block)) {
            return Optional.empty();
        }
        for (String outcome : OUTCOMES) {
            Value url = block.get(outcome);
            if (url instanceof Value.Text) {
                return Optional.of(
                        "ping." + outcome + " would be stored in clear, and anyone with the URL can report a run."
                                + " Take it from a sensitive variable. A stack lists such variables in sensitive.");
            }
            if (OpaqueValues.reveal(url) instanceof Value.Text(String text)
                    && !URL.matcher(text).matches()) {
                return Optional.of("ping." + outcome + " must start with https:// or http://, and have no spaces.");
            }
        }
        boolean isEmpty = OUTCOMES.stream().allMatch(outcome -> block.get(outcome) instanceof Value.Nothing);
        return isEmpty ? Optional.of("ping needs a URL for success, for failure, or for both.") : Optional.empty();
    }

    /** Returns whether a resource is a backup or a service that has this block, or whose drill has it. */
    public static boolean isUsedBy(Resource resource) {
        Entries spec = resource.spec();
        return (resource.address().is(Kinds.BACKUP) || resource.address().is(Kinds.SERVICE))
                && (spec.get(BLOCK) instanceof Entries
                        || Values.entriesOf(spec, "drill").get(BLOCK) instanceof Entries);
    }

    /** Returns a spec that only says whether it has this block. */
    static Entries withoutUrls(Entries owner) {
        return owner.get(BLOCK) instanceof Entries ? owner.with(BLOCK, Entries.NONE) : owner;
    }

    @Override
    public String toString() {
        return BLOCK;
    }
}
