package io.skep.plans.text.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the first name of a reference is bound to in a {@link Scope}, such as {@code var} in {@code var.size}: either a
 * value or a group of members.
 */
public sealed interface Root {

    /** A name bound to a value, such as a variable of a for-expression, {@code each}, {@code count} or {@code path}. */
    record Plain(Value value) implements Root {}

    /**
     * A namespace of lazily computed members, such as {@code var}, {@code local} or {@code host}. Its methods throw
     * {@link io.skep.plans.hcl.eval.EvaluationFailure} if a member exists but cannot be evaluated.
     */
    non-sealed interface Group extends Root {

        /** Returns the noun for one member in messages, such as {@code variable}. */
        String noun();

        /** Returns the names of the members. */
        Collection<String> members();

        /**
         * Returns the value of a member, or empty if there is no member with that name.
         *
         * @param element the key or attribute that the caller will read from the value, if known
         */
        Optional<Value> member(String name, Optional<Value> element);

        /** Returns an object that contains all members. */
        default Value whole() {
            TreeMap<String, Value> all = new TreeMap<>();
            for (String name : members()) {
                all.put(name, member(name, Optional.empty()).orElseThrow());
            }
            return new Value.Entries(all);
        }

        /** Returns the defining expression of a member, if it has one, as a local value does. */
        default Optional<Definition> definition(String name) {
            return Optional.empty();
        }

        /**
         * Returns whether a saved plan stores the members in plain text. The result does not apply
         * to a member that has a {@link #definition}: how that member is stored depends on the
         * inputs of its expression.
         */
        default boolean keptInClear() {
            return false;
        }

        /**
         * Returns whether an error message may suggest a member of this group for an undefined
         * name, such as {@code var.tag} for {@code tag}.
         */
        default boolean hasNamedMembers() {
            return true;
        }

        /** Returns the error message for a member that does not exist. */
        default String missing(String name) {
            return "There is no " + noun() + " named \"" + name + "\".";
        }
    }

    /** An expression and the scope in which it is evaluated. */
    record Definition(Expression expression, Scope scope) {}
}
