package io.skep.cli.lsp.assist.names;

/** What a file is to skep. */
public enum FileRole {
    /** Part of a topology or a module. */
    TOPOLOGY,
    VARIABLES,
    TEST
}
