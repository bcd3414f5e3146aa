package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.syntax.Dialect;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry of built-in functions. It excludes those that the evaluator implements itself: try, can, sensitive,
 * nonsensitive, issensitive, templatefile, templatestring, environment and program.
 */
public final class Functions {

    private final Supplier<List<List<Function>>> categories;
    private @Nullable Map<String, Function> byName;

    private final TerraformFunctions terraform;
    private final Outside outside;
    private final ProviderFunctions providers;

    private Functions(
            Supplier<List<List<Function>>> categories,
            TerraformFunctions terraform,
            Outside outside,
            ProviderFunctions providers) {
        this.terraform = terraform;
        this.categories = categories;
        this.outside = outside;
        this.providers = providers;
    }

    /**
     * Creates the built-in functions.
     *
     * @param directory the directory against which {@code file} and similar functions resolve relative paths
     */
    public static Functions in(Path directory) {
        return in(directory, InstantSource.system());
    }

    /** Creates the built-in functions for a topology that may read environment variables and run programs. */
    public static Functions in(Path directory, Outside outside) {
        return create(directory, InstantSource.system(), outside);
    }

    /** Creates the built-in functions with the clock for {@code plantimestamp}, which is read once. */
    public static Functions in(Path directory, InstantSource clock) {
        return create(directory, clock, Outside.NONE);
    }

    private static Functions create(Path directory, InstantSource clock, Outside outside) {
        RootDirectory baseDirectory = new RootDirectory(directory, outside);
        // Each round of a plan makes a copy, which must give the same time.
        Instant planTime = clock.instant();
        return new Functions(
                () -> List.of(
                        NumberFunctions.ALL,
                        StringFunctions.ALL,
                        RegexFunctions.ALL,
                        FormatString.FUNCTIONS,
                        ListFunctions.ALL,
                        ChoiceFunctions.ALL,
                        MapFunctions.ALL,
                        SetFunctions.ALL,
                        ConversionFunctions.ALL,
                        EncodingFunctions.ALL,
                        HashFunctions.ALL,
                        NetworkFunctions.ALL,
                        new TimeFunctions(planTime).all(),
                        new FileFunctions(baseDirectory).all()),
                new TerraformFunctions(baseDirectory),
                outside,
                ProviderFunctions.NONE);
    }

    /** Returns these functions and those of providers. */
    public Functions with(ProviderFunctions others) {
        return new Functions(categories, terraform, outside, others);
    }

    public ProviderFunctions providers() {
        return providers;
    }

    /**
     * Returns the source of environment variables and program output for the functions {@code environment} and {@code
     * program}.
     */
    public Outside outside() {
        return outside;
    }

    public Optional<Function> find(String name) {
        return Optional.ofNullable(byName().get(name));
    }

    /** Returns a dialect's version of a function. */
    public Optional<Function> find(String name, Dialect dialect) {
        return dialect == Dialect.TERRAFORM ? find(name).map(terraform::versionOf) : find(name);
    }

    /** Returns whether a function's result depends on more than its arguments, so that a plan must store it. */
    public static boolean readsOutside(String name) {
        return name.startsWith("file")
                || List.of("plantimestamp", "timestamp", "pathexpand", "abspath")
                        .contains(name);
    }

    public Collection<String> names() {
        return Collections.unmodifiableSet(byName().keySet());
    }

    /**
     * Builds the index on first use, because building it takes longer than reading a small topology that calls no
     * function.
     */
    private synchronized Map<String, Function> byName() {
        Map<String, Function> index = byName;
        if (index == null) {
            index = new TreeMap<>();
            for (List<Function> category : categories.get()) {
                for (Function function : category) {
                    index.put(function.name(), function);
                }
            }
            byName = index;
        }
        return index;
    }
}
