package io.skep.cli.view.plan.summary;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.brief.AddressList;
import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.cli.view.plan.summary.ImpactView.Topic;
import io.skep.plans.core.deferral.Deferral;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.deferral.OmittedChange;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists the changes that a plan defers, and those that {@code -target} or {@code -exclude} leaves out. */
public final class OmissionsView {
    private static final int MAX_FIELDS = 3;
    private static final int MAX_NAMED = 10;

    private OmissionsView() {}

    /** Returns the lists and an empty line after each, or an empty string if the plan leaves nothing out. */
    static String render(Omissions omissions, AnsiStyle style, TextWidth width) {
        StringBuilder out = new StringBuilder();
        for (Topic topic : topics(omissions)) {
            out.append(style.bold(topic.heading())).append("\n\n");
            topic.items()
                    .forEach(item -> out.append(width.wrapLine("  " + item.subject(), "    "))
                            .append('\n'));
            out.append('\n');
        }
        return out.toString();
    }

    /** Returns the lists as topics, for other formats than text. */
    public static List<Topic> topics(Omissions omissions) {
        List<Topic> topics = new ArrayList<>(List.of(
                Topic.plain("Left out by -target or -exclude", unselected(omissions)),
                Topic.warning("Deferred", deferred(omissions))));
        topics.removeIf(topic -> topic.items().isEmpty());
        return topics;
    }

    private static List<Item> unselected(Omissions omissions) {
        SortedMap<String, List<Address>> bySymbol = new TreeMap<>();
        for (OmittedChange change : omissions.unselected()) {
            bySymbol.computeIfAbsent(change.symbol(), _ -> new ArrayList<>()).add(change.address());
        }
        List<Item> items = new ArrayList<>();
        bySymbol.forEach(
                (symbol, addresses) -> items.add(new Item("", symbol + " " + AddressList.text(addresses), "")));
        return items;
    }

    /** Lists each change that is deferred for a reason of its own, followed by those that it holds back. */
    private static List<Item> deferred(Omissions omissions) {
        Set<Address> all = omissions.deferred().stream().map(Deferral::address).collect(Collectors.toSet());
        List<Item> items = new ArrayList<>();
        for (Deferral deferral : omissions.deferred()) {
            if (deferral.waitsFor().stream().noneMatch(all::contains)) {
                items.add(new Item(describe(deferral), ""));
                addHeldBack(omissions, deferral, items);
            }
        }
        return items;
    }

    private static void addHeldBack(Omissions omissions, Deferral cause, List<Item> items) {
        for (Deferral held : omissions.heldBackBy(cause)) {
            items.add(new Item("    holds back " + describe(held), ""));
            addHeldBack(omissions, held, items);
        }
    }

    private static String describe(Deferral deferral) {
        OmittedChange change = deferral.change();
        String fields = change.fields().isEmpty() ? "" : " (" + Wording.list(change.fields(), MAX_FIELDS, ", ") + ")";
        return change.symbol() + " " + change.address() + fields + ": " + deferral.reason() + ".";
    }

    /** Returns a clause such as {@code bravo does not answer}. */
    public static String silence(Omissions omissions) {
        List<String> names =
                omissions.silentHosts().stream().map(Address::label).toList();
        return ControlCharacters.escapeName(Wording.list(names, MAX_NAMED))
                + (names.size() == 1 ? " does not answer" : " do not answer");
    }

    /** Returns the sentence by which an apply names the changes that it has deferred. */
    public static String deferredSentence(Omissions omissions) {
        List<Address> addresses =
                omissions.deferred().stream().map(Deferral::address).toList();
        return "skep deferred " + Wording.count(addresses.size(), "change") + ", because " + silence(omissions) + ": "
                + names(addresses) + ".";
    }

    /** Returns the sentence by which an apply names the changes that the user did not select. */
    public static String unselectedSentence(Omissions omissions) {
        List<Address> addresses =
                omissions.unselected().stream().map(OmittedChange::address).toList();
        return "-target or -exclude left out " + Wording.count(addresses.size(), "change") + ": " + names(addresses)
                + ".";
    }

    private static String names(List<Address> addresses) {
        return ControlCharacters.escapeName(Wording.list(addresses, MAX_NAMED));
    }
}
