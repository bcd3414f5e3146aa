package io.skep.cli.command.tools;

import io.skep.cli.reference.ReferenceEntry;
import io.skep.cli.reference.TopologyReference;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.FieldsView;
import io.skep.cli.view.schema.ReferenceView;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.FieldHints;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.NameSuggester;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Describes the blocks and fields of a topology. Contacts no host, and evaluates nothing. */
@Command(
        name = "explain",
        description = "Describe a block, field, module, function or warning.",
        footer = {
            "  skep explain replicas",
            "  skep explain service.update",
            "  skep explain skep/caddy",
            "  skep explain warnings",
            "  skep explain host.driver.aws",
            "  skep explain dns_a_record_set.addresses",
            "  skep explain data.local_file",
            "  skep explain provider.aws"
        })
public final class ExplainCommand extends ChildCommand {
    @Parameters(
            arity = "0..1",
            defaultValue = "",
            paramLabel = "NAME",
            description =
                    "A name alone, or a path such as BLOCK.FIELD, also of a provider that the topology requires. Default: list all blocks.")
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private String path;

    @Override
    public Integer call() {
        List<BlockType> blocks = skep().context().components().get().blocks();
        out().println(path.isEmpty() ? renderBlockList(blocks) : explain(blocks));
        out().flush();
        return ExitCode.SUCCESS.number();
    }

    private String renderBlockList(List<BlockType> blocks) {
        List<String> names = blocks.stream().map(BlockType::name).toList();
        return "Blocks of a topology: " + String.join(", ", names) + "\nFor details, run: " + skep().invocation()
                + " explain " + names.getFirst()
                + "\nIt also takes any field, module, variable, function or warning by its name,"
                + " and the language's own blocks, such as variable, output, module and skep."
                + "\nTo list what the topology's providers offer, run: "
                + skep().invocation() + " explain resource (or data, or provider)";
    }

    /**
     * Describes what the path names. The path is tried as {@code warnings}, as a path that starts with {@code
     * resource}, {@code data} or {@code provider}, as one of skep's own names, and last as a provider's resource type.
     */
    private String explain(List<BlockType> blocks) {
        ReferenceView view =
                new ReferenceView(skep().invocation(), skep().context().width().columns());
        if (path.equals("warnings")) {
            return view.warnings();
        }
        List<String> segments = List.of(path.split("\\.", -1));
        String first = segments.getFirst();
        if (ProviderReference.covers(first) && !Kinds.isProviderResource(first)) {
            ProviderReference providers = new ProviderReference(skep());
            return segments.size() == 1
                    ? providers.list(first)
                    : explain(providers.schema(first, segments.get(1)), segments, /* start= */ 2);
        }
        TopologyReference reference = new TopologyReference(blocks, Backends.types(), skep().directory());
        List<ReferenceEntry> found = reference.named(path);
        if (!found.isEmpty()) {
            // A user who knows Compose and looks up "ports" means a service's ports, but only the firewall has a field
            // of that name. So if no match belongs to a service, add a hint about the service's equivalent.
            return render(view, found)
                    + FieldHints.sentences("service", path)
                            .filter(_ -> found.stream()
                                    .noneMatch(entry -> entry.path().startsWith("service.")))
                            .map(answer -> "\n\nA service has no " + path + ". " + answer)
                            .orElse("");
        }
        if (ProviderReference.covers(first)) {
            ProviderReference providers = new ProviderReference(skep());
            if (!providers.isEmpty()) {
                return explain(providers.schema(Kinds.RESOURCE, first), segments, /* start= */ 1);
            }
        }
        throw notFound(reference, segments);
    }

    /**
     * Renders the entries that match the path. A single match is shown in full. Of several matches, one whose full path
     * is what the user typed is shown in full, followed by the paths of the others. If there is no such match, all are
     * listed.
     */
    private String render(ReferenceView view, List<ReferenceEntry> found) {
        if (found.size() == 1) {
            ReferenceEntry only = found.getFirst();
            boolean hidesPath =
                    only instanceof ReferenceEntry.BlockEntry && !only.path().equals(path);
            return (hidesPath ? only.path() + "\n\n" : "") + view.render(only);
        }
        return found.stream()
                .filter(entry -> entry.path().equals(path))
                .findFirst()
                .map(exact -> view.render(exact) + "\n\nAlso: "
                        + found.stream()
                                .map(ReferenceEntry::path)
                                .filter(other -> !other.equals(path))
                                .collect(Collectors.joining(", ")))
                .orElseGet(() -> view.list(found));
    }

    /** Returns the error for a path that names nothing. The error points at the first segment that is wrong. */
    private UserError notFound(TopologyReference reference, List<String> segments) {
        for (int index = segments.size() - 1; index > 0; index--) {
            String parent = String.join(".", segments.subList(0, index));
            List<String> names = reference.namesIn(parent);
            if (!names.isEmpty()) {
                return unknownName(segments.get(index), parent, names);
            }
        }
        return new UserError("\"" + path + "\" is not a block or field in a topology. "
                + reference
                        .closest(path)
                        .map(suggestion -> "Did you mean \"" + suggestion + "\"?")
                        .or(() -> FieldHints.forWord(path))
                        .orElse("To list the blocks, run `skep explain`."));
    }

    /** Follows the segments from {@code start} through a provider's schema, whose blocks have no labels. */
    private String explain(Schema root, List<String> segments, int start) {
        Schema schema = root;
        for (int index = start; index < segments.size(); index++) {
            String segment = segments.get(index);
            String parentPath = String.join(".", segments.subList(0, index));
            Optional<Attribute> attribute = schema.attribute(segment);
            if (attribute.isPresent() && index == segments.size() - 1) {
                return view().render(attribute.get(), /* knowsReplacement= */ false);
            }
            Schema parentSchema = schema;
            Nested block =
                    schema.block(segment).orElseThrow(() -> unknownName(segment, parentPath, names(parentSchema)));
            schema = block.schema();
        }
        return view().render(schema);
    }

    private FieldsView view() {
        return new FieldsView(path, skep().invocation());
    }

    private static List<String> names(Schema schema) {
        return Stream.concat(
                        schema.attributes().stream().map(Attribute::name),
                        schema.blocks().stream().map(Nested::name))
                .toList();
    }

    private static UserError unknownName(String segment, String parentPath, Collection<String> validNames) {
        return new UserError("\"" + segment + "\" is not a block or field in " + parentPath + "."
                + NameSuggester.closest(segment, validNames)
                        .map(suggestion -> " Did you mean \"" + suggestion + "\"?")
                        .orElse("")
                + " Valid names: " + String.join(", ", validNames));
    }
}
