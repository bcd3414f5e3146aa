package io.skep.plans.image;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The names of the images that an archive has had under one tag. Once an archive is rebuilt, its tag no longer says what a release
 * ran. So each build gets a second tag, such as {@code api:1-skep-3f2a9c1b04de}, which never moves and which no registry has.
 */
public final class RebuiltTags {

    /** The attribute of an engine that gives each of its rebuilt tags the name of the present build. */
    public static final String ATTRIBUTE = "rebuilt_tags";

    /** The output of an engine that lists the tags whose image a changed archive has replaced, also where no plan could foresee it. */
    public static final String REPLACED = "replaced_tags";

    private static final String MARK = "-skep-";
    private static final Pattern SUFFIX = Pattern.compile(MARK + "(first|\\p{XDigit}{12})$");

    private RebuiltTags() {}

    /** Returns the {@link #ATTRIBUTE} of an engine's spec. */
    public static Map<String, String> in(Entries engine) {
        Entries names = Values.entriesOf(engine, ATTRIBUTE);
        Map<String, String> byTag = new TreeMap<>();
        names.entries().keySet().forEach(tag -> Values.textOf(names, tag).ifPresent(name -> byTag.put(tag, name)));
        return byTag;
    }

    /** Returns the name of the build with these image IDs. Nodes of several architectures have one each. */
    public static String ofBuild(String tag, SortedSet<String> ids) {
        return tag + MARK + Sha256.hex(String.join(" ", ids)).substring(0, 12);
    }

    /** Returns the name of the image that had a tag before its first rebuild. */
    public static String ofFirst(String tag) {
        return tag + MARK + "first";
    }

    /** Returns the tag that a name was made from, or any other name as it is. */
    public static String original(String name) {
        return SUFFIX.matcher(name).replaceFirst("");
    }

    public static boolean isBuild(String name) {
        return SUFFIX.matcher(name).find();
    }
}
