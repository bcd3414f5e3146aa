package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.Set;

/**
 * Whose results a text gets where skep's and Terraform's differ. Neither can change: one byte of difference in a VM's user
 * data replaces the VM, whichever tool created it.
 *
 * <p>The parser settles the dialect. It puts it into the text of heredocs and into the names of calls, so an expression means
 * the same when it is printed into a plan and read again.
 */
public enum Dialect {
    SKEP,
    TERRAFORM;

    /** The namespace of Terraform's versions of the functions. */
    public static final String PREFIX = "terraform::";

    private static final Set<String> DIFFERENT_FUNCTIONS = Set.of(
            "base64decode",
            "base64gunzip",
            "base64gzip",
            "file",
            "format",
            "formatlist",
            "join",
            "jsondecode",
            "lower",
            "replace",
            "setproduct",
            "strrev",
            "templatefile",
            "templatestring",
            "textdecodebase64",
            "title",
            "upper",
            "urldecode",
            "yamldecode",
            "yamlencode");

    public static Dialect ofFile(String name) {
        return SourceRange.isTerraformFile(name) ? TERRAFORM : SKEP;
    }

    public static Dialect of(Expression.FunctionCall call) {
        return call.name().startsWith(PREFIX)
                        && DIFFERENT_FUNCTIONS.contains(call.name().substring(PREFIX.length()))
                ? TERRAFORM
                : SKEP;
    }

    /** Returns the name under which this dialect's version of a function is called. */
    public String qualify(String function) {
        String name = function.startsWith("core::") ? function.substring("core::".length()) : function;
        return this == TERRAFORM && DIFFERENT_FUNCTIONS.contains(name) ? PREFIX + name : function;
    }
}
