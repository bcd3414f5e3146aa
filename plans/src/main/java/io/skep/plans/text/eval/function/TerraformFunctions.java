package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.GoGzip;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.hcl.codec.YamlEncoder;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.text.eval.function.decoder.TerraformYamlSchema;
import io.skep.plans.text.eval.function.decoder.YamlDecoder;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;

/** Terraform's versions of the functions that {@link Dialect} lists. */
record TerraformFunctions(RootDirectory directory) {

    /** Returns the counterpart of one of skep's functions. Terraform normalizes every string that a function returns. */
    Function versionOf(Function own) {
        Function function = switch (own.name()) {
            case "base64gzip" ->
                Function.named(own.name())
                        .param(TEXT, "str")
                        .implementedBy(args -> EncodingFunctions.base64(
                                GoGzip.compress(args.text(0).getBytes(StandardCharsets.UTF_8))));
            case "file" ->
                Function.named(own.name())
                        .param(TEXT, "path")
                        .implementedBy(args -> new Text(directory.readTextWithMark(args.text(0))));
            case "format" -> FormatString.format(Dialect.TERRAFORM);
            case "formatlist" -> FormatString.formatList(Dialect.TERRAFORM);
            case "setproduct" ->
                own.followedBy(TerraformFunctions::orderedAsSet).structuralUnless(TerraformFunctions::hasSet);
            case "yamldecode" ->
                Function.named(own.name())
                        .param(TEXT, "src")
                        .implementedBy(args -> YamlDecoder.decode(args.text(0), new TerraformYamlSchema()));
            case "yamlencode" ->
                Function.named(own.name())
                        .param(NULLABLE, "value")
                        .implementedBy(args -> new Text(YamlEncoder.encodeAsTerraform(args.get(0))));
            default -> own;
        };
        return function.followedBy((_, result) -> normalized(result));
    }

    private static Value normalized(Value value) {
        return switch (value) {
            case Text(String text) -> new Text(Values.normalize(text));
            case Entries(var entries) -> {
                TreeMap<String, Value> result = new TreeMap<>();
                entries.forEach((key, element) -> result.put(Values.normalize(key), normalized(element)));
                yield new Entries(result);
            }
            default -> OpaqueValues.mapElements(value, TerraformFunctions::normalized);
        };
    }

    private static boolean hasSet(List<Value> arguments) {
        return arguments.stream().anyMatch(Unique.class::isInstance);
    }

    /** A product with a set is a set, which Terraform orders by the text of its rows, with a semicolon after each element. */
    private static Value orderedAsSet(List<Value> arguments, Value product) {
        if (!hasSet(arguments) || !(product instanceof Items(List<Value> rows))) {
            return product;
        }
        TreeMap<String, Value> byText = new TreeMap<>();
        for (Value row : rows) {
            StringBuilder text = new StringBuilder();
            ((Items) row)
                    .items()
                    .forEach(item -> text.append(JsonEncoder.encode(item)).append(';'));
            byText.put(text.toString(), row);
        }
        return new Items(List.copyOf(byText.values()));
    }
}
