package io.skep.plans.hcl.eval;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group whose members have parts that a reference can name, but that are not in their values: the resources of a module. */
public interface NestingGroup extends Root.Group {

    /** The name under which such a group is bound. */
    String NAME = "module";

    /**
     * Returns the parts that a path starts with, by the steps that name them, or none if it leads into a member's value.
     *
     * @param path the steps after the group's name; an empty one stands for any key
     * @param range where the reference is written
     */
    Map<List<String>, Value> parts(List<Optional<String>> path, SourceRange range);
}
