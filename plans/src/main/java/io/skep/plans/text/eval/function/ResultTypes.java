package io.skep.plans.text.eval.function;

import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What is certain about the result of a function while an argument is unknown. */
public final class ResultTypes {
    private static final Value TEXT = Values.text("");
    private static final Map<String, Outline> BY_NAME = new HashMap<>();

    static {
        add(Outline.ofResult(TEXT), """
                abspath base64decode base64encode base64gunzip base64gzip base64sha256 base64sha512 basename chomp cidrhost cidrnetmask
                cidrsubnet dirname file filebase64 filebase64sha256 filebase64sha512 filemd5 filesha1 filesha256 filesha512 format
                formatdate indent join jsonencode lower md5 pathexpand replace sha1 sha256 sha512 strrev substr textdecodebase64
                textencodebase64 timeadd title trim trimprefix trimspace trimsuffix upper urldecode urlencode uuidv5 yamlencode""");
        add(
                Outline.ofResult(Values.number(0)),
                "abs ceil floor index length log max min parseint pow signum sum timecmp");
        add(
                Outline.ofResult(Values.bool(false)),
                "alltrue anytrue can cidrcontains contains endswith fileexists startswith strcontains");
        add(Outline.ofResult(Values.texts(List.of(""))), "cidrsubnets compact formatlist keys sort split");
        add(Outline.ofResult(Value.NOTHING), """
                chunklist coalesce coalescelist concat distinct flatten matchkeys range regexall reverse setintersection setproduct
                setsubtract setunion slice transpose values zipmap""");
        add(Outline.like(TEXT), "tostring");
        add(Outline.like(Values.number(0)), "tonumber");
        add(Outline.like(Values.bool(false)), "tobool");
    }

    private ResultTypes() {}

    private static void add(Outline outline, String names) {
        for (String name : names.split("\\s+", -1)) {
            BY_NAME.put(name, outline);
        }
    }

    public static Outline of(String function) {
        return BY_NAME.getOrDefault(function, Outline.NONE);
    }
}
