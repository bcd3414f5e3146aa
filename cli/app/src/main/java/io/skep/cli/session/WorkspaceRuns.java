package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.report.Signals;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.PrefixingWriter;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one command in several workspaces. A failure in one does not stop the others, but Ctrl-C does. */
final class WorkspaceRuns {

    private static final int MAX_CONCURRENT = 8;
    private static final Set<Integer> MEANS_UNCHANGED = Stream.of(
                    ExitCode.FAILED, ExitCode.LOCKED, ExitCode.STALE_PLAN, ExitCode.REFUSED)
            .map(ExitCode::number)
            .collect(Collectors.toUnmodifiableSet());

    private final SessionOptions options;
    private final CommandSession.SessionAction action;
    private final CommandContext context;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final AtomicBoolean changed = new AtomicBoolean();

    WorkspaceRuns(SessionOptions options, CommandSession.SessionAction action) {
        this.options = options;
        this.action = action;
        this.context = options.skep().context();
    }

    int run(List<String> names, boolean concurrently) throws InterruptedException, ExecutionException {
        Map<String, Integer> exitCodes = new LinkedHashMap<>();
        if (concurrently && names.size() > 1) {
            // Platform threads, because evaluating a topology needs a large stack.
            try (Signals _ = Signals.install(() -> stopping.set(true));
                    ExecutorService executor = Executors.newFixedThreadPool(MAX_CONCURRENT)) {
                List<Future<Integer>> runs = names.stream()
                        .map(name -> executor.submit(() -> runPrefixed(name)))
                        .toList();
                for (int index = 0; index < names.size(); index++) {
                    exitCodes.put(names.get(index), runs.get(index).get());
                }
            }
        } else {
            for (String name : names) {
                context.out().println((exitCodes.isEmpty() ? "" : "\n") + "Workspace " + name + ":");
                context.out().flush();
                exitCodes.put(name, runIn(name, context));
            }
        }
        return summarize(exitCodes);
    }

    private int runPrefixed(String name) {
        String prefix = "[" + name + "] ";
        // While steps run, the apply's own handler takes the place of this one.
        try (Signals _ = Signals.install(Thread.currentThread()::interrupt);
                PrintWriter out = new PrintWriter(new PrefixingWriter(context.out(), prefix));
                PrintWriter err = new PrintWriter(new PrefixingWriter(context.err(), prefix))) {
            return runIn(name, context.redirected(InputStream.nullInputStream(), out, err));
        }
    }

    private int runIn(String name, CommandContext outputs) {
        if (stopping.get()) {
            return ExitCode.INTERRUPTED.number();
        }
        SkepCommand skep = options.skep().inWorkspace(name, outputs);
        int exitCode;
        try {
            exitCode = CommandSession.run(skep, skep.context(), options, action);
        } catch (Exception e) {
            exitCode = options.report("[" + name + "] ", skep, e);
        }
        if (skep.hasChanged()) {
            changed.set(true);
        }
        if (exitCode == ExitCode.INTERRUPTED.number()) {
            stopping.set(true);
        }
        return exitCode;
    }

    private int summarize(Map<String, Integer> exitCodes) {
        Map<String, Integer> failed = new LinkedHashMap<>(exitCodes);
        failed.values().removeIf(exitCode -> exitCode == ExitCode.SUCCESS.number());
        context.out()
                .println("\nWorkspaces: " + (exitCodes.size() - failed.size()) + " succeeded, " + failed.size()
                        + " did not.");
        failed.forEach((name, exitCode) -> context.out().println("  " + name + ": exit code " + exitCode));
        context.out().flush();
        Set<Integer> distinct = Set.copyOf(failed.values());
        if (distinct.isEmpty()) {
            return ExitCode.SUCCESS.number();
        }
        if (stopping.get()) {
            return ExitCode.INTERRUPTED.number();
        }
        int common = distinct.size() == 1 ? distinct.iterator().next() : ExitCode.FAILED.number();
        return changed.get() && MEANS_UNCHANGED.contains(common) ? ExitCode.PARTIAL.number() : common;
    }
}
