package io.skep.plans.core.apply;

import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.core.config.files.LocalEnvironment;
import io.skep.plans.core.model.secret.SourceReader;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.eval.function.ProviderFunctions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Source;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Recomputes values by evaluating their topology expressions. Sensitive variables, the environment and external
 * programs are read on first use.
 */
public final class TopologyValueResolver implements ValueResolver {
    private final Functions functions;
    private final List<SourceReader> readers;
    private final Supplier<SortedMap<String, Value>> variableLoader;
    private Optional<ExpressionResolver> resolver = Optional.empty();

    public TopologyValueResolver(
            Path directory, Map<String, String> environment, Supplier<SortedMap<String, Value>> variableLoader) {
        this(directory, environment, ProviderFunctions.NONE, List.of(), variableLoader);
    }

    public TopologyValueResolver(
            Path directory,
            Map<String, String> environment,
            ProviderFunctions providers,
            List<SourceReader> readers,
            Supplier<SortedMap<String, Value>> variableLoader) {
        this.functions = Functions.in(directory, new LocalEnvironment(environment, directory))
                .with(providers);
        this.readers = readers;
        this.variableLoader = variableLoader;
    }

    @Override
    public Optional<Value> resolve(Source source, Function<Origin, Optional<Value>> outputs) {
        if (source.expression().startsWith("output.")) {
            return Optional.empty(); // a sensitive output is shown once and never stored
        }
        return resolver().resolve(source, outputs);
    }

    private synchronized ExpressionResolver resolver() {
        ExpressionResolver loaded = resolver.orElseGet(
                () -> new ExpressionResolver((_, _) -> Optional.empty(), variableLoader.get(), functions, readers));
        resolver = Optional.of(loaded);
        return loaded;
    }
}
