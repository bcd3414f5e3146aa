package io.skep.plans.provider.install;

import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.ValuePrinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Terraform's dependency lock file. An edit changes one block, and leaves other blocks and comments as they are. */
final class ProviderLock {

    static final String FILE = ".terraform.lock.hcl";

    private static final String HEADER = """
            # This file is maintained automatically by "skep init".
            # Manual edits may be lost in future updates.
            """;

    /** A {@code provider} block. A package must have one of the hashes. */
    record Pin(String address, ProviderVersion version, String constraints, List<String> hashes) {
        Pin {
            hashes = hashes.stream().distinct().sorted().toList();
        }

        String text() {
            StringBuilder text = new StringBuilder("provider \"" + address + "\" {\n");
            text.append(
                    constraints.isEmpty()
                            ? "  version = \"" + version + "\"\n"
                            : "  version     = \"" + version + "\"\n  constraints = \"" + constraints + "\"\n");
            text.append("  hashes = [\n");
            hashes.forEach(hash -> text.append("    " + ValuePrinter.quote(hash) + ",\n"));
            return text + "  ]\n}";
        }
    }

    private final String text;
    private final NavigableMap<String, Block> blocks = new TreeMap<>();

    private ProviderLock(String text) {
        this.text = text;
        if (text.lines().anyMatch(line -> line.startsWith("<<<<<<<"))) {
            throw damaged("it has an unresolved merge conflict");
        }
        Diagnostics problems = new Diagnostics();
        Body body = HclSyntax.parseHcl(new SourceFile(FILE, text), problems).body();
        if (problems.hasErrors()) {
            throw damaged(problems.list().getFirst().toString().replaceFirst("\\.$", ""));
        }
        for (Block block : body.blocks("provider")) {
            if (blocks.put(pinOf(block).address(), block) != null) {
                throw damaged(block, "locks a provider for the second time");
            }
        }
    }

    /**
     * Reads a topology's lock file. One that is missing or blank locks nothing.
     *
     * @throws UserError if it is unreadable or damaged
     */
    static ProviderLock read(Path directory) {
        try {
            return new ProviderLock(UserFiles.readText(directory.resolve(FILE)).replaceAll("\r\n?", "\n"));
        } catch (NoSuchFileException _) {
            return new ProviderLock("");
        } catch (IOException e) {
            throw new UserError("Cannot read " + FILE + ": " + UserFiles.reason(e) + ".", e);
        }
    }

    Set<String> addresses() {
        return blocks.keySet();
    }

    Optional<Pin> pin(ProviderSource source) {
        return source.addresses().stream()
                .filter(blocks::containsKey)
                .map(blocks::get)
                .map(ProviderLock::pinOf)
                .findFirst();
    }

    /** Returns this lock with a block replaced, or added in the order of the addresses. */
    private ProviderLock with(Pin pin) {
        Block replaced = blocks.get(pin.address());
        if (replaced != null) {
            return new ProviderLock(text.substring(0, replaced.range().start().offset())
                    + pin.text()
                    + text.substring(replaced.range().end().offset()));
        }
        return new ProviderLock(blocks.tailMap(pin.address()).values().stream()
                .findFirst()
                .map(next -> next.range().start().offset())
                .map(offset -> text.substring(0, offset) + pin.text() + "\n\n" + text.substring(offset))
                .orElseGet(() -> (text.isBlank() ? HEADER : text).stripTrailing() + "\n\n" + pin.text() + "\n"));
    }

    /** Writes pins into the lock file as it is now, which keeps what was edited during a long download. */
    static void update(Path directory, List<Pin> pins) {
        ProviderLock lock = read(directory);
        for (Pin pin : pins) {
            lock = lock.with(pin);
        }
        Path file = directory.resolve(FILE);
        try {
            Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UserError("Cannot write " + FILE + ": " + UserFiles.reason(e) + ".", e);
        }
        SourceFileWriter.write(file, lock.text);
    }

    private static Pin pinOf(Block block) {
        if (block.labels().size() != 1 || !block.labels().getFirst().text().matches("[^/]+/[^/]+/[^/]+")) {
            throw damaged(block, "needs one label, HOST/NAMESPACE/TYPE");
        }
        ProviderVersion version = textOf(block, "version")
                .flatMap(ProviderVersion::parse)
                .orElseThrow(() -> damaged(block, "has no valid version"));
        List<String> hashes = block.body().attribute("hashes").stream()
                .map(AttributeSyntax::expression)
                .flatMap(list ->
                        (list instanceof Expression.TupleConstructor ? list.children() : List.of(list)).stream())
                .map(item -> textOf(item)
                        .filter(hash -> hash.matches("\\w+:.+"))
                        .orElseThrow(() -> damaged(block, "has an invalid hash")))
                .toList();
        return new Pin(
                block.labels().getFirst().text().toLowerCase(Locale.ROOT),
                version,
                textOf(block, "constraints").orElse(""),
                hashes);
    }

    private static Optional<String> textOf(Block block, String attribute) {
        return block.body()
                .attribute(attribute)
                .map(AttributeSyntax::expression)
                .flatMap(ProviderLock::textOf);
    }

    private static Optional<String> textOf(Expression expression) {
        return expression instanceof Literal.Text(String value, var _) ? Optional.of(value) : Optional.empty();
    }

    private static UserError damaged(Block block, String reason) {
        return damaged("the block in line " + block.header().start().line() + " " + reason);
    }

    private static UserError damaged(String reason) {
        return new UserError(
                FILE + " is damaged: " + reason + ".",
                NextStep.manual("Repair " + FILE + " or restore it from version control."
                        + " To select all providers again, delete it and run `skep init`."));
    }
}
