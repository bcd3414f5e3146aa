package io.skep.cli.command.workflow;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.config.source.ModuleLock;
import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.TopologySources;
import io.skep.plans.git.ModuleInstaller;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code skep init} does beside a topology: it fetches and pins the Git modules. */
final class InitModules {
    static final Set<String> OPTIONS = Set.of("--upgrade", "--lockfile", "--input");

    private static final Pattern REMOTE_SOURCE =
            Pattern.compile("source\"?\\s*[=:]\\s*\"?(\\w+:|[\\w.-]+@|[\\w-]+\\.[a-z]+/)");

    @Option(names = "--upgrade", description = "Pin each Git module to the commit that its ref names now.")
    private boolean upgrade;

    @Option(
            names = "--lockfile",
            paramLabel = "readonly",
            description = "Never change skep.lock, and fail if it does not pin a Git module.")
    private @Nullable String lockfile;

    @Option(
            names = "--input",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "With false, git does not ask for a user name or password.")
    private boolean input = true;

    /** Returns the exit code, or empty if the directory has no topology. */
    Optional<ExitCode> run(SkepCommand skep, boolean noColor) {
        if (lockfile != null && (upgrade || !lockfile.equals("readonly"))) {
            throw new UserError("-lockfile takes only the value readonly, and cannot be combined with -upgrade.");
        }
        PinPolicy policy = upgrade ? PinPolicy.UPGRADE : lockfile == null ? PinPolicy.KEEP : PinPolicy.READ_ONLY;
        CommandContext context = skep.context();
        Map<String, String> environment = new HashMap<>(skep.environment());
        if (!input) {
            environment.put("GIT_TERMINAL_PROMPT", "0");
        }
        Diagnostics problems = new Diagnostics();
        TopologyReader reader = new TopologyReader(context.components().get().blocks(), environment, problems);
        Optional<ModuleLock> lock = new ModuleInstaller(skep.directory(), environment, policy, line -> {
                    context.out().println(line);
                    context.out().flush();
                })
                .install(reader);
        if (lock.isPresent()) {
            context.out()
                    .println((lock.get().commits().isEmpty()
                                    ? "This directory has a topology without Git modules, so skep needs no init."
                                    : "The modules are ready.")
                            + " Run: " + skep.invocation() + " plan");
            return Optional.of(ExitCode.SUCCESS);
        }
        DiagnosticRenderer renderer = new DiagnosticRenderer(
                new TopologySources(reader.files()),
                context.terminal().apply(noColor).style().diagnosticStyle(),
                78);
        // Earlier releases exited with 0 beside any topology. One that does not parse can only be searched as text.
        if (problems.hasErrors()
                && !needsTopology()
                && Files.notExists(skep.directory().resolve(ModuleLock.FILE))
                && reader.files().stream()
                        .noneMatch(file -> REMOTE_SOURCE.matcher(file.text()).find())) {
            context.out()
                    .println("This directory has a topology with errors, and no Git modules. Run: " + skep.invocation()
                            + " validate");
            return Optional.of(ExitCode.SUCCESS);
        }
        problems.forEach(problem -> context.err().println(renderer.render(problem)));
        skep.advice().addErrors(problems.list());
        skep.advice().print(context.err());
        return problems.hasErrors() ? Optional.of(ExitCode.FAILED) : Optional.empty();
    }

    /** Returns whether an option was given that makes sense only beside a topology. */
    boolean needsTopology() {
        return upgrade || lockfile != null;
    }
}
