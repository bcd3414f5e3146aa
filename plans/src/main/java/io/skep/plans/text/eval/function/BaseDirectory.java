package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The topology's folder. A relative path begins there and may not lead out of it; {@code ~/} is the user's home folder;
 * a file anywhere else must be written with its absolute path.
 */
record BaseDirectory(Path path) {

    BaseDirectory {
        path = path.toAbsolutePath().normalize();
    }

    /** The file of a written path; fails with {@link io.skep.plans.hcl.codec.OperandException} about the first argument. */
    Path find(String written) {
        try {
            Path found = Path.of(expanded(written));
            if (found.isAbsolute()) {
                return found;
            }
            Path inside = path.resolve(found).normalize();
            if (inside.startsWith(path)) {
                return inside;
            }
        } catch (InvalidPathException notAPath) {
            throw FunctionArguments.wrong(0, "This cannot be a path: " + notAPath.getReason() + ".");
        }
        throw FunctionArguments.wrong(
                0, "The path \"" + written + "\" leads out of the topology's folder. Write an absolute path for that.");
    }

    /** The path with the home folder in the place of {@code ~}. */
    static String expanded(String written) {
        if (!written.equals("~") && !written.startsWith("~/")) {
            if (written.startsWith("~")) {
                throw FunctionArguments.wrong(0, "Only your own home folder, ~/, can be written with \"~\".");
            }
            return written;
        }
        String home = System.getenv("HOME");
        return (home == null || home.isEmpty() ? System.getProperty("user.home") : home) + written.substring(1);
    }

    /** The bytes of a file; fails with {@link io.skep.plans.hcl.codec.OperandException} about the first argument. */
    byte[] read(String written) {
        Path file = find(written);
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw FunctionArguments.wrong(0, "\"" + written + "\" is not a file.");
            }
            ValueLimits.text(Files.size(file));
            return UserFiles.bytes(file);
        } catch (NoSuchFileException missing) {
            throw FunctionArguments.wrong(0, "There is no file \"" + written + "\" (" + file + ").");
        } catch (IOException failure) {
            throw FunctionArguments.wrong(0, "The file \"" + written + "\" cannot be read: " + failure.getMessage() + ".");
        }
    }

    /** The text of a file. */
    String text(String written) {
        try {
            return UserFiles.decode(read(written));
        } catch (CharacterCodingException notText) {
            throw FunctionArguments.wrong(0, "This file is not UTF-8 text. Use filebase64 for other files.");
        }
    }
}
