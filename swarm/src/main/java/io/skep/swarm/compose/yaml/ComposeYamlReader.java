package io.skep.swarm.compose.yaml;

import io.skep.plans.hcl.data.CodePoints;
import io.skep.plans.hcl.data.YamlInput;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Items;
import io.skep.swarm.compose.yaml.YamlNode.Kind;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Merging;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads one document of YAML as Compose files are written: the core schema of YAML 1.2 with anchors, the merge keys of YAML 1.1 and
 * Compose's tags {@code !reset} and {@code !override}. It is not the language of topologies: {@code ${}} is left as it is.
 */
public final class ComposeYamlReader {

    private static final int DEEPEST = 100;
    private static final int MOST_ALIASED = 100_000;
    private static final int MAX_VALUES = 250_000;
    private static final Pattern NOTHING = Pattern.compile("null|Null|NULL|~|");
    private static final Pattern TRUTH = Pattern.compile("true|True|TRUE|false|False|FALSE");
    private static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?([Tt ]\\d\\d?:\\d\\d?:\\d\\d?(\\.\\d+)?(Z|[-+]\\d\\d:\\d\\d)?)?");
    private static final String STRING = "tag:yaml.org,2002:str";

    private record Anchored(YamlNode value, int size) {}

    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused() {
            super("reported", null, false, false);
        }
    }

    private final SourceFile source;
    private final CodePoints offsets;
    private final Diagnostics problems;
    private final Iterator<Event> events;
    private final Map<Anchor, Anchored> anchors = new HashMap<>();
    private int depth;
    private int size;

    private ComposeYamlReader(SourceFile source, Diagnostics problems, Iterator<Event> events) {
        this.source = source;
        this.offsets = new CodePoints(source.text());
        this.problems = problems;
        this.events = events;
    }

    /** The outermost mapping of a file; empty where the file is none, which is reported. */
    public static Optional<Mapping> read(SourceFile source, Diagnostics problems) {
        try {
            Iterator<Event> events =
                    YamlInput.events(source.name(), source.text()).iterator();
            YamlNode root = new ComposeYamlReader(source, problems, events).root();
            if (root instanceof Mapping mapping) {
                return Optional.of(mapping);
            }
            problems.error(
                    "Invalid Compose file", "A Compose file is a mapping with the key \"services\".", root.range());
        } catch (MarkedYamlEngineException wrong) {
            SourceRange place = wrong.getProblemMark()
                    .map(mark -> range(source, new CodePoints(source.text()), mark, mark))
                    .orElseGet(() -> source.range(0, 0));
            problems.error("Invalid YAML", "It cannot be understood here: " + wrong.getProblem() + ".", place);
        } catch (YamlEngineException wrong) {
            problems.error("Invalid YAML", "It cannot be understood: " + wrong.getMessage(), source.range(0, 0));
        } catch (Refused reported) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    /** Returns the only document with content. Empty documents after it, as a closing {@code ---} leaves, are ignored. */
    private YamlNode root() {
        List<YamlNode> documents = new ArrayList<>();
        while (events.hasNext()) {
            Event event = events.next();
            switch (event.getEventId()) {
                case StreamStart, StreamEnd, DocumentStart, DocumentEnd, Comment -> {}
                default -> {
                    YamlNode document = value(event);
                    if (documents.isEmpty()) {
                        documents.add(document);
                    } else if (!YamlNode.nothing(document)) {
                        throw refuse("Several documents", "A Compose file holds one document of YAML.", range(event));
                    }
                }
            }
        }
        if (documents.isEmpty() || YamlNode.nothing(documents.getFirst())) {
            throw refuse(
                    "Empty Compose file",
                    source.name() + " has no content. Restore the file, or remove it from the stack.",
                    source.range(0, 0));
        }
        return documents.getFirst();
    }

    private YamlNode value(Event event) {
        size++;
        if (size > MAX_VALUES) {
            throw refuse("Too many values", "A Compose file may hold at most 250,000 values.", range(event));
        }
        int before = size;
        YamlNode value = switch (event) {
            case AliasEvent alias -> alias(alias);
            case ScalarEvent scalar -> scalar(scalar);
            case MappingStartEvent mapping -> nested(mapping);
            case CollectionStartEvent list -> nested(list);
            default -> throw new IllegalStateException("no value begins with " + event.getEventId());
        };
        if (event instanceof NodeEvent node && !(event instanceof AliasEvent)) {
            node.getAnchor().ifPresent(anchor -> anchors.put(anchor, new Anchored(value, size - before + 1)));
        }
        return value;
    }

    private YamlNode alias(AliasEvent alias) {
        Anchored anchored = anchors.get(alias.getAlias());
        if (anchored == null) {
            throw refuse("Unknown alias", "There is no anchor \"&" + alias.getAlias() + "\" above this.", range(alias));
        }
        size += anchored.size();
        if (size > MOST_ALIASED) {
            throw refuse("Too many aliases", "The aliases of this file stand for too many values.", range(alias));
        }
        return anchored.value();
    }

    private YamlNode scalar(ScalarEvent scalar) {
        String text = scalar.getValue();
        if (text.indexOf('\0') >= 0) {
            throw refuse("Invalid character", "A value must not contain the character NUL.", range(scalar));
        }
        String tag = scalar.getTag().orElse("");
        Kind kind = !scalar.isPlain() || tag.equals(STRING) || tag.equals("!") ? Kind.TEXT : kind(text);
        String spelled = kind == Kind.TRUTH ? text.toLowerCase(Locale.ROOT) : text;
        return new Scalar(spelled, kind, range(scalar), merging(tag, scalar));
    }

    private static Kind kind(String text) {
        if (NOTHING.matcher(text).matches()) {
            return Kind.NOTHING;
        }
        if (TRUTH.matcher(text).matches()) {
            return Kind.TRUTH;
        }
        if (TIMESTAMP.matcher(text).matches()) {
            return Kind.TIMESTAMP;
        }
        return YamlNumber.parse(text).isPresent() ? Kind.NUMBER : Kind.TEXT;
    }

    private YamlNode nested(CollectionStartEvent start) {
        depth++;
        if (depth > DEEPEST) {
            throw refuse("Nested too deeply", "Values may be nested " + DEEPEST + " levels deep.", range(start));
        }
        Merging merging = merging(start.getTag().orElse(""), start);
        YamlNode nested = start instanceof MappingStartEvent ? mapping(start, merging) : list(start, merging);
        depth--;
        return nested;
    }

    private YamlNode list(CollectionStartEvent start, Merging merging) {
        List<YamlNode> items = new ArrayList<>();
        for (Event event = events.next(); event.getEventId() != Event.ID.SequenceEnd; event = events.next()) {
            items.add(value(event));
        }
        return new Items(items, range(start), merging);
    }

    private YamlNode mapping(CollectionStartEvent start, Merging merging) {
        SequencedMap<String, Entry> own = new LinkedHashMap<>();
        List<Mapping> merged = new ArrayList<>();
        for (Event event = events.next(); event.getEventId() != Event.ID.MappingEnd; event = events.next()) {
            if (!(event instanceof ScalarEvent key)) {
                throw refuse("Invalid key", "A key is plain text.", range(event));
            }
            key.getAnchor()
                    .ifPresent(anchor -> anchors.put(anchor, new Anchored(YamlNode.text(key.getValue(), range(key)), 1)));
            YamlNode value = value(events.next());
            if (key.isPlain() && key.getValue().equals("<<")) {
                merged.addAll(bases(value));
            } else if (own.containsKey(key.getValue())) {
                problems.error("Duplicate key", "The key \"" + key.getValue() + "\" is there already.", range(key));
            } else {
                own.put(key.getValue(), new Entry(range(key), value));
            }
        }
        // What is written here counts more than what is merged, and of that the first more than the next.
        merged.forEach(base -> base.entries().forEach(own::putIfAbsent));
        return new Mapping(own, range(start), merging);
    }

    private List<Mapping> bases(YamlNode value) {
        List<Mapping> bases = new ArrayList<>();
        for (YamlNode base : value instanceof Items list ? list.items() : List.of(value)) {
            if (!(base instanceof Mapping mapping)) {
                throw refuse("Invalid merge key", "\"<<\" takes a mapping or a list of mappings.", base.range());
            }
            bases.add(mapping);
        }
        return bases;
    }

    private Merging merging(String tag, Event event) {
        return switch (tag) {
            case "!reset" -> Merging.RESET;
            case "!override" -> Merging.OVERRIDE;
            default -> {
                if (!tag.isEmpty() && !tag.equals("!") && !tag.startsWith("tag:yaml.org,2002:")) {
                    problems.error("Unknown tag", "Compose knows the tags !reset and !override.", range(event));
                }
                yield Merging.USUAL;
            }
        };
    }

    private SourceRange range(Event event) {
        Mark start = event.getStartMark().orElseThrow();
        boolean whole = event instanceof ScalarEvent scalar && scalar.getValue().indexOf('\n') < 0;
        return range(source, offsets, start, whole ? event.getEndMark().orElse(start) : start);
    }

    private static SourceRange range(SourceFile source, CodePoints offsets, Mark start, Mark end) {
        int first = offsets.charOf(start.getIndex());
        return source.range(first, Math.max(first, offsets.charOf(end.getIndex())));
    }

    private Refused refuse(String summary, String detail, SourceRange place) {
        problems.error(summary, detail, place);
        return new Refused();
    }
}
