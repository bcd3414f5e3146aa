package io.skep.plans.fake;

import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** Resolves a minimal language with two expressions: {@code secret NAME} and {@code output ADDRESS NAME}. */
public record FakeValueResolver(Map<String, String> secrets) implements ValueResolver {

    /** Returns the secret with this name. */
    public Secret secret(String name) {
        return new Secret(new Text(content(name)), new Source("secret " + name, Entries.NONE));
    }

    /** Returns a deferred reference to a resource's output. */
    public static Later output(String resource, String name) {
        return new Later(
                new Source("output " + resource + " " + name, Entries.NONE),
                new TreeSet<>(List.of(new Origin(resource, name))));
    }

    @Override
    public Optional<Value> resolve(Source source, Function<Origin, Optional<Value>> outputs) {
        List<String> tokens = List.of(source.expression().split(" ", 3));
        return tokens.getFirst().equals("secret")
                ? Optional.of(secret(tokens.get(1)))
                : outputs.apply(new Origin(tokens.get(1), tokens.get(2)));
    }

    private String content(String name) {
        String content = secrets.get(name);
        if (content == null) {
            throw new UserError("The sensitive variable " + name + " is not given.");
        }
        return content;
    }
}
