package io.skep.plans.text;

/**
 * A range in one source file, from {@code start} (inclusive) to {@code end} (exclusive). An empty range marks a
 * position between two characters, such as the end of the file.
 *
 * @param file the {@link SourceFile#name} that is shown to the user
 */
public record SourceRange(String file, SourcePosition start, SourcePosition end) {
    /** Returns the smallest range that covers this range and the other one, which must be in the same file. */
    public SourceRange to(SourceRange other) {
        SourcePosition first = start.compareTo(other.start) <= 0 ? start : other.start;
        SourcePosition last = end.compareTo(other.end) >= 0 ? end : other.end;
        return new SourceRange(file, first, last);
    }

    /** Returns the empty range at the start of this range. */
    public SourceRange atStart() {
        return new SourceRange(file, start, start);
    }

    /** Returns the empty range at the end of this range. */
    public SourceRange atEnd() {
        return new SourceRange(file, end, end);
    }

    /** Returns whether the other range is in the same file and lies entirely within this one. */
    public boolean contains(SourceRange other) {
        return file.equals(other.file) && start.compareTo(other.start) <= 0 && end.compareTo(other.end) >= 0;
    }

    /** Returns whether this is in one of Terraform's files, which may be published and so cannot be edited. */
    public boolean isInTerraformFile() {
        return isTerraformFile(file);
    }

    /** Returns whether a file's name is that of a Terraform or OpenTofu configuration, in either syntax. */
    public static boolean isTerraformFile(String name) {
        return name.endsWith(".tf")
                || name.endsWith(".tofu")
                || name.endsWith(".tf.json")
                || name.endsWith(".tofu.json");
    }

    /** Returns the start as {@code file:line:column}, which editors and terminals turn into a link. */
    @Override
    public String toString() {
        return file + ":" + start.line() + ":" + start.column();
    }
}
