package io.skep.cli.files;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes generated files into a topology's directory. Creating a file never overwrites an existing one. */
public record GeneratedFiles(Path folder) {

    /** Fails if a file with that name already exists. */
    public void refuse(String name) {
        if (Files.exists(folder.resolve(name))) {
            throw new UserError("File " + name + " already exists. Remove it, or choose another name.");
        }
    }

    /** Writes a new file. */
    public void write(String name, String text) {
        try {
            Files.writeString(folder.resolve(name), text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot write " + folder.resolve(name), failed);
        }
    }

    /** Replaces the content of an existing file. */
    public void rewrite(String name, String text) {
        SourceFileWriter.write(folder.resolve(name), text);
    }

    public void remove(String name) {
        try {
            Files.deleteIfExists(folder.resolve(name));
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot remove " + folder.resolve(name), failed);
        }
    }
}
