package io.skep.provision.firewall.owner;

import io.skep.plans.hcl.net.Cidr;
import io.skep.provision.firewall.owner.FilterRule.Condition;
import io.skep.provision.firewall.owner.FilterRule.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the filter tables in the output of {@code iptables-save}. */
final class IptablesListing {

    private static final Pattern QUOTED = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"");

    /** An option, which may be negated, and its arguments. */
    private static final Pattern OPTION = Pattern.compile("(! )?(--?[a-zA-Z]\\S*)((?: [^-! ]\\S*)*)");

    /** An address on the gateway bridge, to which Docker translates the destination of a published port. */
    private static final Cidr CONTAINER = Cidr.parseAddress("172.18.0.2").orElseThrow();

    private IptablesListing() {}

    static List<FilterTable> parse(List<String> lines) {
        List<FilterTable> tables = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" ", 3);
            if (line.equals("*filter")) {
                tables.add(new FilterTable("iptables"));
            } else if (!tables.isEmpty() && words.length == 3 && words[0].equals(":INPUT")) {
                tables.getLast().inputs().put("INPUT", words[1].equals("ACCEPT") ? Verdict.ACCEPT : Verdict.DENY);
            } else if (!tables.isEmpty() && words.length == 3 && words[0].equals("-A")) {
                tables.getLast().add(words[1], rule(QUOTED.matcher(words[2]).replaceAll("text")));
            }
        }
        return tables;
    }

    private static FilterRule rule(String text) {
        List<Condition> conditions = new ArrayList<>();
        for (Matcher option = OPTION.matcher(text); option.find(); ) {
            String argument = option.group(3).strip();
            switch (option.group(2)) {
                case "-j" -> {
                    return new FilterRule(conditions, verdict(argument), argument);
                }
                case "-g" -> {
                    return new FilterRule(conditions, Verdict.GOTO, argument);
                }
                default -> conditions.add(condition(option.group(2), argument, option.group(1) == null));
            }
        }
        return new FilterRule(conditions, Verdict.NONE, "");
    }

    /** A target such as {@code LOG} is a jump to a chain without rules. */
    private static Verdict verdict(String target) {
        return switch (target) {
            case "ACCEPT" -> Verdict.ACCEPT;
            case "DROP", "REJECT" -> Verdict.DENY;
            case "RETURN" -> Verdict.RETURN;
            default -> Verdict.JUMP;
        };
    }

    private static Condition condition(String option, String argument, boolean wanted) {
        List<String> items = List.of(argument.split(",", -1));
        return switch (option) {
            case "-m", "--comment" -> Condition.ALWAYS;
            case "-p" -> new Condition.Test(packet -> argument.equals(packet.protocol()) == wanted);
            case "-i" -> new Condition.Test(packet -> FilterRule.isDevice(argument, packet.device()) == wanted);
            case "--dport", "--dports", "--ports", "--ctorigdstport" ->
                new Condition.OnPort(packet ->
                        items.stream().anyMatch(range -> contains(range, packet.port())) == wanted);
            case "--state", "--ctstate" -> Condition.constant(items.contains("NEW") == wanted);
            case "--dst-type" -> Condition.constant(items.contains("LOCAL") == wanted);
            case "--pkt-type" -> Condition.constant(argument.equals("unicast") == wanted);
            case "--tcp-flags" -> Condition.constant(matchesSyn(argument) == wanted);
            case "-s", "--src-range", "--match-set", "--mac-source", "--sport", "--sports" ->
                Condition.constant(!wanted);
            case "-d" ->
                Cidr.parse(argument).filter(range -> range.contains(CONTAINER)).isPresent() == wanted
                        ? Condition.ALWAYS
                        : new Condition.OnDestination();
            default -> new Condition.Unknown();
        };
    }

    /** Takes the flags to examine and those of them that must be set, such as {@code FIN,SYN,RST,ACK SYN}. */
    private static boolean matchesSyn(String argument) {
        return argument.endsWith(argument.matches("\\S*SYN.* .*") ? " SYN" : " NONE");
    }

    private static boolean contains(String range, int port) {
        String[] ends = range.split(":", -1);
        return range.matches("\\d{1,5}(:\\d{1,5})?")
                && Integer.parseInt(ends[0]) <= port
                && port <= Integer.parseInt(ends[ends.length - 1]);
    }
}
