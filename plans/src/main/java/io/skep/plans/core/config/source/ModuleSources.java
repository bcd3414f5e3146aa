package io.skep.plans.core.config.source;

import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.core.config.source.ModuleLock.Pin;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import io.skep.plans.topology.Beside;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the {@code source} of a module block into a directory, which is the module's {@code path.module} and the same
 * on every machine. A relative source in a shipped or fetched module cannot leave what was shipped or fetched.
 */
public final class ModuleSources {

    private static final String SHIPPED = "skep/";
    private static final Pattern PACKAGE_ROOT = Pattern.compile(Pattern.quote(ShippedModules.PREFIX) + "|"
            + Pattern.quote(ModuleCache.DIRECTORY) + "/" + ModuleLock.COMMIT + "(?:/|$)");

    private final Function<RemoteSource, Pin> pins;
    private final Map<String, Pin> pinsByLockName = new HashMap<>();

    /**
     * Creates a resolver.
     *
     * @param pins returns the pin of a remote source, which is the exact version to use. It must throw a {@link
     *     UserError} unless that version's files are in the module cache.
     */
    public ModuleSources(Function<RemoteSource, Pin> pins) {
        this.pins = pins;
    }

    /** Returns sources that take their pins from the lock file, and fetch nothing. */
    public static ModuleSources pinned(Beside files, Predicate<String> isCached) {
        return new ModuleSources(source -> {
            Pin pin = ModuleLock.read(files).pins().get(source.lockName());
            if (pin == null || !isCached.test(pin.id())) {
                throw new UserError(
                        pin == null
                                ? ModuleLock.FILE + " does not pin " + source.lockName()
                                        + (source instanceof GitSource
                                                ? " to a commit."
                                                : ", which is the address of a module in a registry.")
                                : "The files of " + source.lockName() + " in " + ModuleCache.DIRECTORY
                                        + " are missing, or have changed since they were fetched.",
                        NextStep.skep("init"));
            }
            return pin;
        });
    }

    /** Returns the directory of a module that is called from the directory {@code caller}, or reports why it has none. */
    public Optional<String> directory(Block block, String caller, Consumer<Diagnostic> problems) {
        Optional<AttributeSyntax> source = block.body().attribute("source");
        if (source.isEmpty()) {
            problems.accept(Diagnostic.error(
                            "Missing attribute", block.title() + " requires the attribute \"source\".", block.header())
                    .withHint("Add source = \"./DIRECTORY\" to the block."));
            return Optional.empty();
        }
        SourceRange range = source.get().expression().range();
        try {
            String text = literal(source.get());
            Optional<RegistrySource> registry = RegistrySource.parse(text);
            if (registry.isEmpty()) {
                return Optional.of(directory(text, caller));
            }
            String constraint = block.body()
                    .attribute("version")
                    .map(ModuleSources::literal)
                    .orElse("");
            return Optional.of(fetched(registry.get().limitedTo(constraint)));
        } catch (UserError e) {
            Diagnostic error = Diagnostic.error("Cannot load module", String.valueOf(e.getMessage()), range)
                    .with(e.nextSteps());
            if (source.get().expression() instanceof Literal.Text text
                    && ShippedModules.names().contains(text.value())) {
                error = error.withHint("Did you mean \"" + SHIPPED + text.value() + "\"?");
            }
            // Not every command that reads the topology prints next steps.
            problems.accept(
                    e.nextSteps().contains(NextStep.skep("init"))
                            ? error.withHint("`skep init` fetches and pins the modules.")
                            : error);
            return Optional.empty();
        }
    }

    /**
     * Returns whether an attribute selects the version of a module from a registry. If the module has another kind of
     * source, {@code version} is an ordinary input variable.
     */
    public static boolean selectsVersion(Block block, AttributeSyntax attribute) {
        return attribute.name().equals("version")
                && block.body()
                        .attribute("source")
                        .filter(source -> source.expression() instanceof Literal.Text(String text, var _)
                                && RegistrySource.parse(text).isPresent())
                        .isPresent();
    }

    private static String literal(AttributeSyntax attribute) {
        return switch (attribute.expression()) {
            case Literal.Text(String text, var _) -> text;
            case Literal.Decimal(String digits, var _) -> digits;
            default ->
                throw new UserError("A module " + attribute.name() + " must be a literal string."
                        + " skep does not support variables, local values or other expressions there.");
        };
    }

    private String directory(String source, String caller) {
        if ((source.startsWith("./") || source.startsWith("../")) && source.indexOf('\0') < 0) {
            Matcher root = PACKAGE_ROOT.matcher(caller);
            return root.lookingAt()
                    ? inside(root.group(), caller.substring(root.end()) + "/" + source)
                    : Path.of(caller).resolve(source).normalize().toString();
        }
        if (source.startsWith(SHIPPED)) {
            List<String> names = ShippedModules.names();
            if (!names.contains(source.substring(SHIPPED.length()))) {
                throw new UserError("skep has no module \"" + source + "\". It ships with " + SHIPPED
                        + String.join(", " + SHIPPED, names) + ". A local directory starts with ./");
            }
            return ShippedModules.PREFIX + source.substring(SHIPPED.length());
        }
        return fetched(GitSource.parse(source)
                .orElseThrow(() -> new UserError("A module source must be a literal string: a local directory that"
                        + " starts with ./ or ../, skep/NAME, NAMESPACE/NAME/PROVIDER in a registry,"
                        + " or a Git URL such as git::https://example.com/shop.git?ref=v1.")));
    }

    private String fetched(RemoteSource source) {
        Pin pin = pinsByLockName.computeIfAbsent(source.lockName(), _ -> pins.apply(source));
        return inside(ModuleCache.DIRECTORY + "/" + pin.id(), pin.directory() + "/" + source.subdirectory());
    }

    /** Resolves a path against {@code root}, and throws a {@link UserError} if the path leads outside it. */
    private static String inside(String root, String path) {
        Path relative = Path.of("./" + path).normalize();
        if (relative.startsWith("..")) {
            throw new UserError("The source leads out of the module's repository or package.");
        }
        return ((root.endsWith("/") ? root : root + "/") + relative).replaceFirst("/$", "");
    }

    /** Returns the error for a module block whose directory has no topology files. */
    public static Diagnostic notFound(Block block, String directory) {
        return Diagnostic.error(
                "Module not found",
                "The directory " + directory + " contains no *.hcl file or other topology file.",
                block.body().attribute("source").orElseThrow().expression().range());
    }
}
