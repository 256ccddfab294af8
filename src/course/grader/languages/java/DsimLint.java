import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.*;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.*;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Finds values that a solution compares by identity. That works for literals and small numbers, and then fails in a way
 * that no test can explain. It runs inside the compiler, which knows the types.
 */
@SupportedAnnotationTypes("*")
public final class DsimLint extends AbstractProcessor implements TaskListener {
  /** The file in the solution's folder with the first finding: its message, file and line, on a line each. */
  static final String FINDING = "dsim-lint.txt";

  private static final Set<String> VALUES =
      Set.of("java.lang.String", "java.lang.Integer", "java.lang.Long", "java.lang.Double");

  private Trees trees;
  private boolean hasFound;

  @Override
  public void init(ProcessingEnvironment environment) {
    super.init(environment);
    trees = Trees.instance(environment);
    JavacTask.instance(environment).addTaskListener(this);
  }

  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latest();
  }

  /** Expressions have no types yet when annotations are processed. */
  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    return false;
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() != TaskEvent.Kind.ANALYZE) return;
    TreePath type = trees.getPath(event.getTypeElement());
    if (type != null) new Comparisons().scan(type, null);
  }

  private final class Comparisons extends TreePathScanner<Void, Void> {
    @Override
    public Void visitBinary(BinaryTree tree, Void unused) {
      boolean isEquality = tree.getKind() == Tree.Kind.EQUAL_TO || tree.getKind() == Tree.Kind.NOT_EQUAL_TO;
      if (isEquality && !hasFound && isValue(tree.getLeftOperand()) && isValue(tree.getRightOperand())) report(tree);
      return super.visitBinary(tree, unused);
    }

    private boolean isValue(Tree operand) {
      return trees.getTypeMirror(new TreePath(getCurrentPath(), operand)) instanceof DeclaredType type
          && VALUES.contains(type.asElement().toString());
    }

    private void report(BinaryTree tree) {
      hasFound = true;
      CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
      long line = unit.getLineMap().getLineNumber(trees.getSourcePositions().getStartPosition(unit, tree));
      String operator = tree.getKind() == Tree.Kind.EQUAL_TO ? "==" : "!=";
      String message = operator + " compares strings and boxed numbers by identity. To compare their values, use equals()";
      try {
        Files.write(Path.of(FINDING), List.of(message, unit.getSourceFile().getName(), String.valueOf(line)));
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }
  }
}
