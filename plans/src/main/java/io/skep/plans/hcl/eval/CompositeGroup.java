package io.skep.plans.hcl.eval;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * A name in expressions whose members each declare several resources, such as {@code stack}. The whole path of a
 * reference decides its value and its dependencies: {@code stack.shop.services.web} depends on that one service, and
 * not on all of {@code stack.shop}.
 */
public interface CompositeGroup extends Root.Group {

    /**
     * Returns the value of a member, with the parts that the path leads into, or empty if there is no such member.
     *
     * @param path the keys that the caller will read from the value; an empty one stands for any key
     * @param range where the reference is written
     */
    Optional<Value> member(String name, List<Optional<String>> path, SourceRange range);
}
