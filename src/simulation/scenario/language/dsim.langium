/**
 * The scenario language. The words of a simulation (its parameters, roles, fields, events, messages) aren't keywords.
 * The compiler checks them against the simulation's vocabulary. Line breaks and indentation have no meaning.
 */
grammar Dsim

entry Scenario:
    'scenario' title=TEXT parts+=Part*;

Part:
    Goal | System | Client | Searched | Seeds | End | RandomFaults | Group | Schedule | Sweep | Plot | View | Labels | Control | Compare | Buttons | Experiment | Puzzle | Strand | Claim;

/** The question that the reader should answer. */
Goal:
    'goal' text=TEXT;

/** A system of ours, or the path of a program that every node runs. With `maelstrom`, it speaks Maelstrom's protocol. */
System:
    'system' (type=Word program=TEXT? | program=TEXT) undisturbed?='undisturbed'? ('{' (parameters+=Parameter ','?)* '}')?;

/** How to ask a service: a program, or an HTTP request for each operation. */
Client:
    'client' (program=TEXT | protocol=WORD '{' (calls+=Call ','?)* '}');

Call:
    operation=WORD ':' method=WORD path=TEXT ('with' body=TEXT)? ('from' field=TEXT)?;

/** Uses the small system of the simulation's search. */
Searched:
    {infer Searched} 'searched' ('{' (bounds+=Parameter ','?)* '}')?;

Parameter:
    name=Field (quantity=Quantity | choice=Word | label=TEXT);

Seeds:
    'seeds' first=NUMBER ('..' last=NUMBER)?;

End:
    'until' time=DURATION;

/** Its clauses may come in any order. */
RandomFaults:
    'faults' level=Word clauses+=FaultClause*;

FaultClause:
    {infer FaultTimes} 'from' from=DURATION 'until' until=DURATION |
    {infer FaultKinds} 'only' kinds+=FaultKind (',' kinds+=FaultKind)* |
    {infer FaultNodes} 'at' nodes=NodeSet;

FaultKind:
    name=Word;

Group:
    'group' name=Name '=' nodes=NodeSet;

/** Actions at fixed times. `after event` puts them between the same events as in the recorded run. */
Schedule:
    'schedule' '{' entries+=Entry* '}';

Entry:
    'at' time=DURATION ('after' 'event' after=NUMBER)? action=Action;

/** Runs every value of a parameter with every seed. */
Sweep:
    'sweep' name=Field (values+=SweepValue (',' values+=SweepValue)* | 'from' from=Quantity 'to' to=Quantity 'by' step=Quantity);

SweepValue:
    quantity=Quantity | choice=Word | label=TEXT;

/** A value to measure at the end of each run. */
Plot:
    'plot' text=TEXT? ':' value=Term;

// What the player shows and offers

View:
    'view' name=Word ('of' nodes=NodeSet)? ('or' others+=Word)*;

Labels:
    'label' labels+=Label (',' labels+=Label)*;

Label:
    word=Field text=TEXT;

/** Lets the reader change a parameter. */
Control:
    style=('slider' | 'switch') title=TEXT name=Field values+=ControlValue (',' values+=ControlValue)+;

Compare:
    'compare' name=Field values+=ControlValue ',' values+=ControlValue;

ControlValue:
    (quantity=Quantity | choice=Word | label=TEXT) text=TEXT?;

/** Lets the reader choose what happens at this point of a strand. */
Branching:
    style=('slider' | 'switch') title=TEXT '{' options+=Option* '}';

Option:
    ('option' | isDefault?='default') text=TEXT ('at' nodes=NodeSet)? Block;

Buttons:
    'button' buttons+=Button (',' buttons+=Button)*;

Button:
    node=Nodes command=TEXT;

/** Something for the learner to bring about in a simulator. */
Experiment:
    'experiment' name=Word title=TEXT ('at' nodes=NodeSet)? ('with' parameters+=Parameter (',' parameters+=Parameter)*)? '{' clauses+=ExperimentClause* '}';

ExperimentClause:
    Hint | Breakpoint | PauseAfter | Milestone | Unless | Win | Moral | Demonstration;

Breakpoint:
    'pause' 'when' condition=Condition;

PauseAfter:
    'pause' 'after' time=DURATION;

Milestone:
    'after' condition=Condition ('as' name=Name)?;

Unless:
    'unless' condition=Condition;

Demonstration:
    'solution' ('set' parameters+=Parameter (',' parameters+=Parameter)*)? Block;

Puzzle:
    {infer Puzzle} 'puzzle' ('from' from=DURATION)? '{' clauses+=PuzzleClause* '}';

PuzzleClause:
    Move | Budget | Allow | Ignore | Win | Par | Hint | NearMiss | Solution | Moral | Fix;

Move:
    'move' text=TEXT ('at' nodes=NodeSet)? ('when' condition=Condition)? ('set' parameters+=Parameter (',' parameters+=Parameter)*)? Block;

Budget:
    'allow' count=NUMBER 'moves';

Allow:
    'allow' kinds+=Word (',' kinds+=Word)* ('of' names+=Word (',' names+=Word)*)? ('at' nodes=NodeSet)? (times=NUMBER 'times')?;

Ignore:
    'ignore' names+=Word (',' names+=Word)*;

Par:
    'par' count=NUMBER;

NearMiss:
    'say' text=TEXT 'when' condition=Condition;

Win:
    'win' ('violation' 'of' property=Word | kind=('when' | 'finally') condition=Condition) ('for' lasting=DURATION)?;

Hint:
    'hint' text=TEXT;

Solution:
    'solution' moves+=TEXT (',' moves+=TEXT)*;

Moral:
    'because' text=TEXT;

Fix:
    'fix' text=TEXT (isPreventive?='with' 'no' 'moves')? 'set' parameters+=Parameter (',' parameters+=Parameter)* 'because' explanation=TEXT;

// Strands and statements

Strand:
    At | Every | When;

At:
    'at' time=DURATION Block;

Every:
    'every' interval=DURATION ('from' from=DURATION)? ('until' until=DURATION)? Block;

When:
    ('when' | again?='whenever') condition=Condition ('as' name=Name)? Block;

fragment Block:
    '{' statements+=Statement* '}';

Statement:
    Wait | Await | Repeat | Each | Let | Say | Ask | Branching | Action;

Wait:
    'wait' time=DURATION;

Await:
    'wait' 'until' condition=Condition ('within' within=DURATION)? ('as' name=Name)?;

Repeat:
    'repeat' times=NUMBER 'times' Block;

/** Runs the block for each node, one after another. */
Each:
    'for' 'each' nodes=NodeSet 'as' name=Name Block;

Let:
    'let' name=Name '=' nodes=NodeSet;

Say:
    'say' text=TEXT (hidesStory?='without' 'story')?;

Ask:
    'ask' question=TEXT isHypothetical?='hypothetical'? (hidesStory?='without' 'story')? '{' answers+=Answer* ('because' explanation=TEXT)? shown=Show? '}';

/** Plays the answer of a scene's last question, with these options of its controls. */
Show:
    'show' options+=TEXT (',' options+=TEXT)* 'say' caption=TEXT;

Answer:
    kind=('right' | 'wrong') text=TEXT;

// Actions

Action:
    NodeAction | Crash | Slow | SetClock | Partition | Heal | Cut | ChangeLink | ChangeNetwork | MessageAction | Delay | Fire | Command;

NodeAction:
    kind=('restart' | 'pause' | 'resume' | 'lose-disk' | 'corrupt-disk') nodes=NodeSet;

Crash:
    'crash' nodes=NodeSet ('while' torn?='writing')?;

Slow:
    kind=('slow' | 'slow-disk') nodes=NodeSet 'by' time=DURATION;

SetClock:
    'clock' 'of' nodes=NodeSet 'offset' offset=DURATION ('drift' drift=NUMBER)?;

Partition:
    'partition' (everyone?='everyone' | groups+=NodeSet ('from' groups+=NodeSet)*);

Heal:
    {infer Heal} 'heal';

Cut:
    kind=('cut' | 'mend') from=NodeSet 'to' to=NodeSet;

ChangeLink:
    'link' from=NodeSet 'to' to=NodeSet (quality=Quality | 'as' 'at' 'first');

ChangeNetwork:
    {infer ChangeNetwork} 'network' (quality=Quality | 'as' 'at' 'first');

Quality:
    'latency' latency=Latency (',' traits+=Trait)*;

Trait:
    kind=('loss' | 'duplication' | 'reordering' | 'bandwidth') value=Quantity | kind=('ordered' | 'unordered');

Latency:
    Range | Mixture | Measured | Distribution;

Range:
    minimum=DURATION ('..' maximum=DURATION)?;

Mixture:
    'mixture' '(' parts+=Weighed (',' parts+=Weighed)* ')';

Weighed:
    weight=NUMBER latency=Latency;

Measured:
    'measured' '(' quantiles+=Quantile (',' quantiles+=Quantile)* ')';

Quantile:
    probability=Quantity value=DURATION;

Distribution:
    kind=Word '(' arguments+=Argument (',' arguments+=Argument)* ')';

Argument:
    name=Word value=Quantity;

MessageAction:
    kind=('drop' | 'copy' | 'deliver') Messages;

Delay:
    'delay' Messages 'by' time=DURATION;

/** Messages in flight. */
fragment Messages:
    'message' sentBy=NUMBER |
    which=('first' | 'all') ('message' | 'messages' | type=Word) ('from' from=NodeSet)? ('to' to=NodeSet)? ('sent' 'by' 'event' sentBy=NUMBER)?;

Fire:
    'fire' timer=Word 'of' nodes=NodeSet;

Command:
    nodes=NodeSet 'does' command=TEXT;

// Nodes

NodeSet:
    Chosen ({infer Union.of+=current} (',' of+=Chosen)+)?;

Chosen infers NodeSet:
    {infer Pick} ('one' | count=NUMBER) 'of'? of=Selected | 'every'? Selected;

/** The nodes of a set that match now. */
Selected infers NodeSet:
    Difference ({infer Where.of=current} 'that' are=Predicate)?;

/** The nodes of a field, as in "term of n1". A "that" needs brackets here; otherwise it would include what follows. */
Single infers NodeSet:
    {infer Pick} ('one' | count=NUMBER) 'of'? of=Difference | Difference;

Difference infers NodeSet:
    Nodes ({infer Except.of=current} 'except' without=Excluded)*;

/** "all servers except n1, n2" excludes both. */
Excluded infers NodeSet:
    Nodes ({infer Union.of+=current} (',' of+=Nodes)+)?;

Nodes infers NodeSet:
    {infer All} 'all'? of=('nodes' | 'node' | 'servers' | 'server' | 'clients' | 'client') |
    {infer Named} 'all'? name=Name |
    {infer ByRole} 'role' role=Field |
    {infer TheRest} 'the' 'rest' |
    {infer Nobody} 'nobody' |
    '(' NodeSet ')';

// Claims and conditions

Claim:
    {infer Always} 'always' text=TEXT? ':' condition=Condition ('leads' 'to' effect=Condition 'within' within=DURATION)? |
    {infer Never} 'never' text=TEXT? ':' condition=Condition |
    {infer Finally} 'finally' text=TEXT? ':' condition=Condition |
    {infer Eventually} 'eventually' ('within' within=DURATION)? text=TEXT? ':' condition=Condition |
    {infer Violation} 'expect' text=TEXT? 'violation' 'of' property=Word;

Condition:
    AllConditions ({infer AnyCondition.of+=current} ('or' of+=AllConditions)+)?;

AllConditions infers Condition:
    OneCondition ({infer AllCondition.of+=current} ('and' of+=OneCondition)+)?;

OneCondition infers Condition:
    {infer NotCondition} 'not' of=OneCondition | {infer EachCondition} 'for' 'each' nodes=NodeSet 'as' name=Name ':' of=Condition | '(' Condition ')' | NodesCondition | Comparison | Happening | HistoryCondition;

NodesCondition:
    (quantity=Quantifier 'of'?)? nodes=Selected are=Predicate;

Quantifier:
    word=('some' | 'no' | 'every') | ('at' bound=('least' | 'most') | bound='exactly') count=NUMBER;

Comparison:
    left=Operand by=Comparator right=Operand;

Happening:
    event=Word 'happens' ('at' nodes=Difference)? Tests?;

/** Whether the clients' history satisfies a consistency model. */
HistoryCondition:
    'history' 'is' negated?='not'? model=Word consistent?='consistent'?;

fragment Tests:
    'with' tests+=FieldTest (',' tests+=FieldTest)*;

FieldTest:
    field=Field by=Comparator value=Operand;

Predicate:
    AllFacts ({infer AnyPredicate.of+=current} ('or' of+=AllFacts)+)?;

AllFacts infers Predicate:
    Fact ({infer AllPredicate.of+=current} ('and' of+=Fact)+)?;

Fact infers Predicate:
    {infer NotPredicate} 'not' of=Fact |
    '(' Predicate ')' |
    {infer Is} ('is' | 'are') negated?='not'? word=Field Tests? |
    {infer Has} ('has' | 'have') test=FieldTest;

Operand infers Term:
    Term;

/** Products bind more tightly than sums. */
Term:
    Product ({infer Arithmetic.left=current} by=('+' | '-') right=Product)*;

Product infers Term:
    Factor ({infer Arithmetic.left=current} by=('*' | '/') right=Factor)*;

Factor infers Term:
    '(' Term ')' | Literal | FieldOf | Count | Sent | Occurrences | TimeOf | Operations;

Literal:
    number=NUMBER | share=PERCENT | duration=DURATION | text=TEXT | flag=('true' | 'false');

FieldOf:
    field=Word 'of' nodes=Single;

Count:
    'number' 'of' nodes=Difference ('that' are=Predicate)?;

Sent:
    kind=('sent' | 'delivered' | 'lost') ('messages' | bytes?='bytes' ('of' type=Word)? | type=Word) ('at' nodes=Difference)?;

Occurrences:
    'occurrences' 'of' event=Word ('at' nodes=Difference)?;

/** When something happened, counted from the beginning of the run. */
TimeOf:
    'time' 'of' which=('first' | 'last') event=Word ('at' nodes=Difference)?;

/** Completed operations of clients: how many, or how long they took. */
Operations:
    (kind='completed' 'operations' | kind=('shortest' | 'median' | 'longest') 'operation') ('at' nodes=Difference)?;

Comparator returns string:
    '=' | '!=' | '<' | '<=' | '>' | '>=';

Quantity:
    text=(NUMBER | DURATION | PERCENT);

// Words

/** The name of a node, a group, or a set that a statement has named. In quotes it may contain anything. */
Name returns string:
    WORD | QUOTED | 'for' | 'each' | 'only' | 'slow-disk' |
    'view' | 'label' | 'slider' | 'switch' | 'option' | 'default' | 'compare' | 'puzzle' | 'move' | 'set' | 'win' | 'hint' | 'solution' | 'fix' | 'par' | 'allow' | 'ignore' | 'moves' |
    'button' | 'experiment' | 'unless' | 'without' | 'story' | 'hypothetical' | 'show';

/** A word of the simulation's vocabulary. These keywords are allowed as well. */
Word returns string:
    WORD | QUOTED |
    'restart' | 'pause' | 'resume' | 'lose-disk' | 'corrupt-disk' | 'crash' | 'slow' | 'slow-disk' | 'clock' | 'partition' | 'heal' | 'cut' | 'mend' | 'link' | 'network' |
    'drop' | 'copy' | 'deliver' | 'delay' | 'fire' | 'wait' | 'nodes' | 'servers' | 'clients' | 'faults' | 'seeds' | 'schedule' | 'latency' | 'loss' | 'duplication' | 'reordering' |
    'bandwidth' | 'ordered' | 'unordered' | 'offset' | 'drift' | 'role' |
    'history' | 'consistent' | 'delivered' | 'lost' | 'bytes' | 'time' | 'last' | 'completed' | 'operations' | 'operation' | 'shortest' | 'median' | 'longest' | 'sweep' | 'plot' | 'for' | 'each' | 'only' |
    'view' | 'label' | 'slider' | 'switch' | 'option' | 'default' | 'compare' | 'puzzle' | 'move' | 'set' | 'win' | 'hint' | 'solution' | 'fix' | 'par' | 'allow' | 'ignore' | 'moves' |
    'button' | 'experiment' | 'unless' | 'without' | 'story' | 'hypothetical' | 'show';

/** Where no keyword is possible, such as before a value or after "is", even more words are allowed. */
Field returns string:
    Word | 'after' | 'by' | 'client' | 'event' | 'first' | 'from' | 'group' | 'message' | 'messages' | 'node' | 'number' | 'one' | 'right' | 'sent' |
    'server' | 'system' | 'times' | 'to' | 'until' | 'within' | 'wrong';

hidden terminal SPACE: /\s+/;
hidden terminal COMMENT: /\/\/[^\n\r]*/;
terminal DURATION: /-?[0-9]+(\.[0-9]+)?(e[+-]?[0-9]+)?(us|ms|s|min)(?![A-Za-z0-9_])/;
terminal PERCENT: /-?[0-9]+(\.[0-9]+)?(e[+-]?[0-9]+)?%/;
terminal NUMBER: /-?[0-9]+(\.[0-9]+)?(e[+-]?[0-9]+)?/;
terminal WORD: /[A-Za-z_][A-Za-z0-9_]*(-[A-Za-z0-9_]+)*/;
terminal TEXT: /"(\\[^\n\r]|[^"\\\n\r])*"/;
terminal QUOTED: /'(\\[^\n\r]|[^'\\\n\r])*'/;
