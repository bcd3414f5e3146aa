package io.skep.cli.session;

import io.skep.cli.context.SkepCommand;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand of skep, at any depth. {@link #call} returns its exit code. */
public abstract class ChildCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    protected CommandSpec spec;

    /** Returns the run that this command belongs to, with its working directory and state. */
    protected SkepCommand skep() {
        return RootCommand.of(spec);
    }

    protected PrintWriter out() {
        return skep().context().out();
    }

    /** Prints a line on standard output, at once. */
    protected void print(String line) {
        out().println(line);
        out().flush();
    }

    protected PrintWriter err() {
        return skep().context().err();
    }
}
