package io.skep.cli.view.brief;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists many addresses compactly and without leaving any out: {@code host.db["a", "b"], host.web[0..19]}. */
public final class AddressList {

    private AddressList() {}

    /** Returns the list on one line, with its control characters escaped. */
    public static String text(List<Address> addresses) {
        SortedMap<Address, List<String>> keysByBlock = new TreeMap<>();
        addresses.stream().sorted().forEach(address -> {
            List<String> keys = keysByBlock.computeIfAbsent(address.block(), _ -> new ArrayList<>());
            address.key().ifPresent(keys::add);
        });
        Set<Address> all = new HashSet<>(addresses);
        List<String> words = new ArrayList<>();
        keysByBlock.forEach((block, keys) -> {
            if (all.contains(block)) {
                words.add(block.toString());
            }
            List<String> ranges = ranges(keys);
            for (int index = 0; index < ranges.size(); index++) {
                words.add(
                        (index == 0 ? block + "[" : "") + ranges.get(index) + (index == ranges.size() - 1 ? "]" : ""));
            }
        });
        return ControlCharacters.escapeName(String.join(", ", words));
    }

    private static List<String> ranges(List<String> keys) {
        List<String> ranges = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < keys.size(); end++) {
            if (end == keys.size() - 1 || !isNext(keys.get(end), keys.get(end + 1))) {
                ranges.add(start == end ? keys.get(end) : keys.get(start) + ".." + keys.get(end));
                start = end + 1;
            }
        }
        return ranges;
    }

    private static boolean isNext(String key, String next) {
        return !key.startsWith("\"") && Long.toString(Long.parseLong(key) + 1).equals(next);
    }
}
