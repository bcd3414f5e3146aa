package io.skep.cli.health.outage;

import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words the edits that move a resource to another host, each with its file, line, old text and new text. Goes by the
 * syntax alone, so that it also works if the topology cannot be evaluated.
 */
record TopologyEdits(List<SourceFile> files) {

    private static final String MODULE = "module";
    private static final BlockShapes SHAPES = BlockShapes.of(Map.of(
            Kinds.HOST,
            BlockShape.labels(1),
            Kinds.VOLUME,
            BlockShape.labels(1),
            Kinds.SERVICE,
            BlockShape.labels(1),
            MODULE,
            BlockShape.labels(1)));

    /** Returns the edits that give a volume or a service another host. There are none if the user has made them. */
    List<String> changeHost(Address resource, Address from, Address to) {
        List<AttributeSyntax> attributes = hostAttributes(resource, from);
        if (attributes.isEmpty() || !from.module().equals(to.module())) {
            return List.of("In the topology, move " + describe(resource) + " to " + to.reference() + ".");
        }
        List<String> edits = new ArrayList<>();
        for (AttributeSyntax attribute : attributes) {
            Optional<Address> named = referredHost(attribute.expression());
            if (named.isEmpty() && isInstance(resource)) {
                // The other instances of the block share the expression, and stay where they are.
                edits.add("In " + lineOf(attribute.range()) + ", make `" + text(attribute.range()) + "` give "
                        + to.withModule("").reference() + " for " + resource + ".");
            } else if (named.isEmpty() || named.get().equals(from.withModule(""))) {
                edits.add(replaceValue(attribute, to.withModule("")));
            }
        }
        return edits;
    }

    /** Returns whether an attribute puts a resource on a host. */
    boolean givesHost(Address resource, Address host) {
        return !hostAttributes(resource, host).isEmpty();
    }

    /** Returns the host that the topology names for a resource, if it does so by a plain reference. */
    Optional<Address> declaredHost(Address resource, Address former) {
        return hostAttributes(resource, former).stream()
                .flatMap(attribute -> referredHost(attribute.expression()).stream())
                .map(host -> host.withModule(former.module()))
                .findFirst();
    }

    /** Returns an edit for each constraint on a hostname, in the topology and in its Compose files. */
    List<String> changeHostname(String from, String to) {
        Pattern constraint = Pattern.compile("(?i)(node\\.hostname\\s*==\\s*)" + Pattern.quote(from) + "(?![\\w.-])");
        List<String> edits = new ArrayList<>();
        for (SourceFile file : files) {
            Matcher found = constraint.matcher(file.text());
            while (found.find()) {
                edits.add(change(file.range(found.start(), found.end()), found.group(1) + to));
            }
        }
        return edits;
    }

    /** Returns a resource's address, with the line of its block if that is known. */
    String describe(Address resource) {
        List<Block> blocks = enclosingBlocks(resource);
        return blocks.size() < resource.levels().size()
                ? resource.toString()
                : resource + " (" + lineOf(blocks.getLast().header()) + ")";
    }

    /**
     * Finds the attributes that put a resource on a host. They are in the module that declares the host: in the
     * resource's own block, or in the call of the module that contains the resource.
     */
    private List<AttributeSyntax> hostAttributes(Address resource, Address host) {
        List<Block> blocks = enclosingBlocks(resource);
        int depth = host.levels().size() - 1;
        if (depth >= blocks.size() || (depth > 0 && !resource.isInModule(host.module()))) {
            return List.of();
        }
        Block block = blocks.get(depth);
        List<AttributeSyntax> naming = block.body().attributes().stream()
                .filter(attribute -> block.type().equals(MODULE)
                        && !(attribute.expression() instanceof Literal)
                        && referredHost(attribute.expression()).equals(Optional.of(host.withModule(""))))
                .toList();
        return naming.isEmpty() ? block.body().attribute(Kinds.HOST).stream().toList() : naming;
    }

    /** Returns the module calls that lead to a resource, and then its block, as far as they are in local files. */
    private List<Block> enclosingBlocks(Address resource) {
        List<Block> blocks = new ArrayList<>();
        Optional<Path> directory = Optional.of(Path.of(""));
        for (Address level : resource.levels()) {
            Optional<Block> block = directory.flatMap(path -> findBlock(path, level));
            block.ifPresent(blocks::add);
            directory = directory.flatMap(path -> block.flatMap(TopologyEdits::localSource)
                    .map(source -> path.resolve(source).normalize()));
        }
        return blocks;
    }

    private Optional<Block> findBlock(Path directory, Address level) {
        DocumentReader reader = new DocumentReader(SHAPES, new Diagnostics());
        return files.stream()
                .filter(file -> Path.of(file.name())
                        .normalize()
                        .equals(directory.resolve(Path.of(file.name()).getFileName())))
                .flatMap(file -> reader.read(file).stream())
                .flatMap(document -> document.body().blocks(level.kind()).stream())
                .filter(block ->
                        block.labels().stream().anyMatch(label -> label.text().equals(level.name())))
                .findFirst();
    }

    private static Optional<String> localSource(Block call) {
        return call.body()
                .attribute("source")
                .flatMap(source ->
                        source.expression() instanceof Literal.Text text ? Optional.of(text.value()) : Optional.empty())
                .filter(source -> source.startsWith("."));
    }

    private static boolean isInstance(Address resource) {
        return resource.levels().stream().anyMatch(level -> level.key().isPresent());
    }

    /** Returns the host that an expression such as {@code host.a}, {@code host.m["a"]} or {@code "a"} names. */
    private static Optional<Address> referredHost(Expression expression) {
        return switch (expression) {
            case Expression.TemplateWrap wrap -> referredHost(wrap.inner());
            case Literal.Text text
            when text.value().matches("(host\\.)?[\\w-]+") ->
                Optional.of(Address.parseReference(Kinds.HOST, text.value()));
            case Expression.GetAttribute get
            when get.source() instanceof Expression.Variable root ->
                Optional.of(Address.of(Kinds.HOST, get.name()))
                        .filter(_ -> root.name().equals(Kinds.HOST));
            case Expression.GetAttribute get -> referredHost(get.source()).map(block -> block.instance(get.name()));
            case Expression.GetIndex get
            when get.key() instanceof Literal.Text key ->
                referredHost(get.source()).map(block -> block.instance(key.value()));
            case Expression.GetIndex get
            when get.key() instanceof Literal.Decimal index ->
                referredHost(get.source()).map(block -> block.keyed(Optional.of(index.sourceText())));
            default -> Optional.empty();
        };
    }

    private String replaceValue(AttributeSyntax attribute, Address host) {
        SourceRange value = attribute.expression().range();
        SourceRange whole = attribute.nameRange().to(value);
        String name = text(new SourceRange(whole.file(), whole.start(), value.start()));
        boolean isData = whole.file().matches("(?i).*\\.(ya?ml|json)");
        String template = "\"${" + host.reference().replace("\"", "\\\"") + "}\"";
        return change(whole, name + (isData ? template : host.reference()));
    }

    private String change(SourceRange range, String replacement) {
        return "In " + lineOf(range) + ", change `" + text(range).replaceAll("\\s*\\R\\s*", " ") + "` to `"
                + replacement + "`.";
    }

    private static String lineOf(SourceRange range) {
        return range.file() + " line " + range.start().line();
    }

    private String text(SourceRange range) {
        return files.stream()
                .filter(file -> file.name().equals(range.file()))
                .findFirst()
                .orElseThrow()
                .text()
                .substring(range.start().offset(), range.end().offset());
    }
}
