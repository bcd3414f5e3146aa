package io.skep.plans.files;

import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.text.SourceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes generated files into a topology's directory. Creating a file never overwrites an existing one. */
public record GeneratedFiles(Path directory) {

    /** Fails if a file with that name already exists. */
    public void requireAbsent(String name) {
        if (Files.exists(directory.resolve(name))) {
            throw new UserError("File " + name + " already exists. Remove it, or choose another name.");
        }
    }

    /** Writes a new file. */
    public void write(String name, String text) {
        try {
            Files.writeString(directory.resolve(name), text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + directory.resolve(name), e);
        }
    }

    /** Replaces the content of an existing file. */
    public void rewrite(String name, String text) {
        SourceFileWriter.write(directory.resolve(name), text);
    }

    public void writeOrRewrite(String name, String text) {
        if (Files.exists(directory.resolve(name))) {
            rewrite(name, text);
        } else {
            write(name, text);
        }
    }

    public void remove(String name) {
        try {
            Files.deleteIfExists(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot remove " + directory.resolve(name), e);
        }
    }

    /** Returns generated HCL as {@code skep fmt} would format it. Fails with {@link UserError} if it does not parse. */
    public static String format(String fileName, String text) {
        Diagnostics problems = new Diagnostics();
        return HclFormatter.format(new SourceFile(fileName, text), problems)
                .orElseThrow(() -> new UserError("Cannot write " + fileName + ": " + problems.list()));
    }
}
