package io.skep.cli.context;

import java.io.PrintWriter;

/** Prints the exception that ended a command. */
public interface FailurePrinter {

    /** Prints a failure with the next steps in that command's workspace, and returns the exit code. */
    int print(Exception failure, SkepCommand skep, PrintWriter err);
}
