package io.skep.cli.machine.template;

import io.skep.cli.machine.template.GoTemplateNode.Command;
import io.skep.cli.machine.template.GoTemplateNode.Operand;
import io.skep.cli.machine.template.GoTemplateNode.Pipeline;
import io.skep.cli.machine.template.GoTemplateToken.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the tokens of a template into a syntax tree. */
final class GoTemplateParser {
    private final List<GoTemplateToken> tokens;
    private int place;

    GoTemplateParser(String text) {
        this.tokens = GoTemplateLexer.tokens(text);
    }

    List<GoTemplateNode> nodes() {
        List<GoTemplateNode> nodes = body();
        if (peek().kind() != Kind.END) {
            throw new GoTemplateException("template: :1: unexpected {{" + peek().text() + "}}");
        }
        return nodes;
    }

    /**
     * Parses nodes up to the next {@code end} or {@code else}, which it does not consume, or to the end of the text.
     */
    private List<GoTemplateNode> body() {
        List<GoTemplateNode> nodes = new ArrayList<>();
        while (true) {
            spaces();
            GoTemplateToken token = peek();
            if (token.kind() == Kind.END || token.is(Kind.WORD, "end") || token.is(Kind.WORD, "else")) {
                return nodes;
            }
            if (token.kind() == Kind.TEXT) {
                place++;
                nodes.add(new GoTemplateNode.Text(token.text()));
            } else if (token.is(Kind.WORD, "if") || token.is(Kind.WORD, "with")) {
                place++;
                nodes.add(branch(token.is(Kind.WORD, "with")));
            } else if (token.is(Kind.WORD, "range")) {
                place++;
                Pipeline pipeline = pipeline();
                close();
                List<GoTemplateNode> body = body();
                nodes.add(new GoTemplateNode.Loop(pipeline, body, otherwise(false)));
            } else {
                nodes.add(new GoTemplateNode.Show(pipeline()));
                close();
            }
        }
    }

    private GoTemplateNode branch(boolean moves) {
        Pipeline pipeline = pipeline();
        close();
        List<GoTemplateNode> then = body();
        return new GoTemplateNode.Branch(moves, pipeline, then, otherwise(moves));
    }

    /** Parses the optional {@code else} part and consumes the closing {@code end}. */
    private List<GoTemplateNode> otherwise(boolean moves) {
        List<GoTemplateNode> otherwise = List.of();
        if (peek().is(Kind.WORD, "else")) {
            place++;
            spaces();
            if (peek().is(Kind.WORD, "if") || peek().is(Kind.WORD, "with")) {
                place++;
                return List.of(branch(moves));
            }
            close();
            otherwise = body();
        }
        if (!peek().is(Kind.WORD, "end")) {
            throw new GoTemplateException("template: :1: unexpected EOF");
        }
        place++;
        close();
        return otherwise;
    }

    private Pipeline pipeline() {
        List<String> variables = declared();
        List<Command> commands = new ArrayList<>();
        do {
            commands.add(command());
        } while (passes("|"));
        return new Pipeline(variables, commands);
    }

    private List<String> declared() {
        int start = place;
        List<String> names = new ArrayList<>();
        do {
            spaces();
            if (peek().kind() != Kind.VARIABLE) {
                place = start;
                return List.of();
            }
            names.add(next().text());
            spaces();
        } while (passes(","));
        if (passes(":=") || passes("=")) {
            return names;
        }
        place = start;
        return List.of();
    }

    private Command command() {
        List<Operand> words = new ArrayList<>();
        while (true) {
            spaces();
            GoTemplateToken token = peek();
            if (token.kind() == Kind.CLOSE || token.is(Kind.SIGN, "|") || token.is(Kind.SIGN, ")")) {
                if (words.isEmpty()) {
                    throw new GoTemplateException("template: :1: missing value for command");
                }
                return new Command(words);
            }
            words.add(operand());
        }
    }

    private Operand operand() {
        GoTemplateToken token = next();
        return switch (token.kind()) {
            case STRING -> new Operand.Literal(Optional.of(token.text()));
            case NUMBER -> new Operand.Literal(Optional.of(number(token.text())));
            case DOT -> new Operand.Field(List.of());
            case FIELD -> {
                List<String> names = new ArrayList<>(List.of(token.text()));
                names.addAll(fields());
                yield new Operand.Field(names);
            }
            case VARIABLE -> new Operand.Variable(token.text(), fields());
            case WORD ->
                switch (token.text()) {
                    case "true" -> new Operand.Literal(Optional.of(true));
                    case "false" -> new Operand.Literal(Optional.of(false));
                    case "nil" -> new Operand.Literal(Optional.empty());
                    default -> {
                        if (!GoTemplateFunctions.isKnown(token.text())) {
                            throw new GoTemplateException("template: :1: function \"" + token.text() + "\" not defined");
                        }
                        yield new Operand.Function(token.text());
                    }
                };
            case SIGN -> {
                if (!token.text().equals("(")) {
                    throw unexpected(token);
                }
                Pipeline nested = pipeline();
                spaces();
                if (!passes(")")) {
                    throw new GoTemplateException("template: :1: unclosed left paren");
                }
                yield new Operand.Nested(nested, fields());
            }
            case TEXT, CLOSE, SPACE, END -> throw unexpected(token);
        };
    }

    private static Object number(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException wrong) {
            throw new GoTemplateException("template: :1: bad number syntax: \"" + text + "\"");
        }
    }

    /** Parses the chain of fields that directly follows an operand. */
    private List<String> fields() {
        List<String> names = new ArrayList<>();
        while (peek().kind() == Kind.FIELD) {
            names.add(next().text());
        }
        return names;
    }

    private void close() {
        spaces();
        GoTemplateToken token = next();
        if (token.kind() != Kind.CLOSE) {
            throw unexpected(token);
        }
    }

    private boolean passes(String sign) {
        spaces();
        boolean there = peek().is(Kind.SIGN, sign);
        if (there) {
            place++;
        }
        return there;
    }

    private void spaces() {
        while (peek().kind() == Kind.SPACE) {
            place++;
        }
    }

    private GoTemplateToken peek() {
        return tokens.get(place);
    }

    private GoTemplateToken next() {
        GoTemplateToken token = peek();
        if (token.kind() != Kind.END) {
            place++;
        }
        return token;
    }

    private static GoTemplateException unexpected(GoTemplateToken token) {
        return new GoTemplateException(
                token.kind() == Kind.END
                        ? "template: :1: unexpected EOF"
                        : "template: :1: unexpected \"" + token.text() + "\"");
    }
}
