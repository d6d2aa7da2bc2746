import{$ as q,$a as to,$b as Ge,A as Ti,Aa as Yn,Ab as no,B as kn,Ba as Fi,Bb as zo,C as Ci,Ca as Ei,Cb as Wi,D as ze,Da as Di,Db as M,E as ht,Ea as Ii,Eb as Hi,F as Ps,Fa as eo,Fb as qt,G as je,Ga as ut,Gb as Vi,H as ot,Ha as Eo,Hb as Ui,I as _i,Ia as Do,Ib as Ki,J as Z,Ja as Mi,Jb as Gi,Ka as Io,Kb as sn,L as D,La as We,M as A,Ma as Mo,Mb as Rn,N as V,O as Si,Oa as Ns,Ob as Wo,P as T,Pa as O,Q as le,Qa as Jo,R as Le,Ra as Bo,Rb as _e,S as X,Sb as Pn,T as re,Tb as B,U as gt,Ub as Ho,V as Ve,Va as Ji,Vb as Qi,Wa as tn,X as $o,Xa as he,Xb as Zi,Y as E,Ya as Rt,Yb as Vo,Za as Ue,_ as Yt,_a as De,a as nt,aa as Ri,ab as Bi,ac as Xi,b as qe,ba as vn,bb as bt,bc as ve,c as Re,ca as xn,cb as Ke,cc as Yi,d as Ao,db as nn,dc as zt,e as ft,ea as S,eb as on,f as ke,fb as qi,fc as el,g as Lo,ga as As,gb as Pt,gc as tl,hb as ne,hc as nl,i as bi,ia as Pi,ib as At,ic as Uo,j as yi,ja as Ai,jb as F,jc as ol,k as wi,ka as K,kb as Ce,kc as rl,l as ki,la as Oe,lb as P,lc as sl,ma as ae,mb as Cn,mc as al,na as Ls,nb as $e,nc as an,oa as Os,ob as _n,oc as il,pa as en,pb as rt,pc as ll,q as wn,qa as St,qb as qo,qc as cl,r as vi,ra as Tn,rb as js,rc as ml,s as Oo,sa as Jt,sb as Y,ta as Li,tb as Bt,tc as at,u as t,ua as Oi,ub as Sn,uc as dl,v as se,va as Ni,vb as st,vc as An,w as No,wa as ji,wb as rn,wc as ul,xa as Xn,xb as zi,xc as $s,y as jo,ya as $i,yb as yt,yc as Ko,z as xi,za as Fo,zb as Fe,zc as Go}from"./chunk-56WMRCVL.js";import{$ as oe,A as j,B as C,C as Se,D as G,E as R,F as Q,G as Ne,H as pe,I as we,J as bn,K as Zn,L as _s,M as It,N as Ss,O as Mt,P as hi,S as yn,T as k,U as _t,V as Pe,W as $,X as z,Y as Ae,_ as fe,b as h,ba as gi,d as mi,da as Po,ea as Rs,fa as I,g as _,h as de,i as be,j as te,k as ye,l as Ct,n as Ro,o as di,q as ui,r as pi,t as fi,u as H,v as ue,y as N,z as r}from"./chunk-SR5J3L54.js";import{a as Vd,b as Ud,c as p,d as x}from"./chunk-TB6AB2C4.js";var zc=Vd((vP,qc)=>{"use strict";p();var Gt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],gf=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,wa=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Gt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(gf,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let f=this;for(m&&(f.link=m[1]||null);u.length>0;){let g=u.shift(),b=parseInt(g);if(isNaN(b)||b===0)f.fg=f.bg=null,f.decorations=[];else if(b===1)f.addDecoration("bold");else if(b===2)f.addDecoration("dim");else if(b===3)f.addDecoration("italic");else if(b===4)f.addDecoration("underline");else if(b===5)f.addDecoration("blink");else if(b===7)f.addDecoration("reverse");else if(b===8)f.addDecoration("hidden");else if(b===9)f.addDecoration("strikethrough");else if(b===21)f.removeDecoration("bold");else if(b===22)f.removeDecoration("bold"),f.removeDecoration("dim");else if(b===23)f.removeDecoration("italic");else if(b===24)f.removeDecoration("underline");else if(b===25)f.removeDecoration("blink");else if(b===27)f.removeDecoration("reverse");else if(b===28)f.removeDecoration("hidden");else if(b===29)f.removeDecoration("strikethrough");else if(b===39)f.fg=null;else if(b===49)f.bg=null;else if(b>=30&&b<38)f.fg=Gt[0][b%10][i];else if(b>=90&&b<98)f.fg=Gt[1][b%10][i];else if(b>=40&&b<48)f.bg=Gt[0][b%10][i];else if(b>=100&&b<108)f.bg=Gt[1][b%10][i];else if(b===38||b===48){let y=b===38;if(u.length>=1){let v=u.shift();if(v==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||f.setupPalette(),y?f.fg=this.PALETTE_COLORS[w]:f.bg=this.PALETTE_COLORS[w];else{let L=w>=16?"ansi-palette-"+w:Gt[w>7?1:0][w%8].class;y?f.fg=L:f.bg=L}}else if(v==="2"&&u.length>=3){let w=parseInt(u.shift()),L=parseInt(u.shift()),J=parseInt(u.shift());if(w>=0&&w<=255&&L>=0&&L<=255&&J>=0&&J<=255){let W=w+", "+L+", "+J;a?y?(f.fg="ansi-truecolor",f.fg_truecolor=W):(f.bg="ansi-truecolor",f.bg_truecolor=W):y?f.fg=W:f.bg=W}}}}}if(f.fg!=="ansi-truecolor"&&(f.fg_truecolor=null),f.bg!=="ansi-truecolor"&&(f.bg_truecolor=null),f.fg===null&&f.bg===null&&f.decorations.length===0&&f.link===null)return l;{let g=[],b=[],y={};return l.fg=f.fg,l.bg=f.bg,l.fg_truecolor=f.fg_truecolor,l.bg_truecolor=f.bg_truecolor,l.decorations=f.decorations,l.decoration=f.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=f.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(g=>{if(g==="reverse"){a.fg||(a.fg=Gt[0][7][i?"class":"color"]),a.bg||(a.bg=Gt[0][0][i?"class":"color"]);let b=a.fg;a.fg=a.bg,a.bg=b;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=g=>{let b=[],y;for(y in g)g.hasOwnProperty(y)&&b.push("data-"+y+'="'+this.escapeForHtml(g[y])+'"');return b.length>0?" "+b.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(g=>{if(i){c.push("ansi-"+g);return}g==="bold"?c.push("font-weight:bold"):g==="dim"?c.push("opacity:0.5"):g==="italic"?c.push("font-style:italic"):g==="hidden"?c.push("visibility:hidden"):g==="strikethrough"?m.push("line-through"):m.push(g)}),m.length&&c.push("text-decoration:"+m.join(" "));let f=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?f='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+f+"</span>":f='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+f+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(f='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+f+"</a>"),f}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};qc.exports=wa});p();p();p();var Qe=10,Qo=e=>JSON.stringify([C(e),e.doubts.map(({kind:n})=>n),e.choices.map(({answer:n,tasks:o,run_id:s})=>[n,o,s])]);function Zo(e,n){let o=Qo(e),s=e.choices.find(({answer:i})=>i===q(n,o)),a=q(n,`task ${o}`);return s?.answer==="from_task"&&a?{...s,tasks:[a]}:s}var ln=class extends fe{constructor(){super(r(`Nothing was started. Choose an answer in the preview first.
未启动任何运行。请先在预览中选择一个答案。`))}};function Kd({question:e,proposed:n}){let s=(S(Q(C(e))).data?.spec?.tasks??[]).filter(({name:a})=>a!==n).map(({name:a})=>[a,a]);return t(ae,{name:`task ${Qo(e)}`,label:r(`Repeat from task
从此任务开始重新运行`),options:[["",n],...s]})}function Gd({question:e,shared:n}){let o=C(e);return t("fieldset",{class:"question",children:[t("legend",{children:[t(se,{name:"alert"})," ",t(M,{text:e.text,job:o})]}),t("ul",{children:e.doubts.map(({text:s})=>t("li",{children:t(M,{text:s,job:o})},s))}),t("ol",{children:e.choices.map(({answer:s,text:a,tasks:i=[]})=>t("li",{children:[t(Oe,{type:"radio",name:Qo(e),value:s,label:a}),s==="from_task"&&t(Kd,{question:e,proposed:i.join(", ")})]},s))}),n&&t("p",{children:r(`The answer applies to all selected rows of this job that have such doubts.
该答案适用于此作业有同类疑问的所有已选行。`)}),e.advice?.map(s=>t("small",{children:s},s))]})}function Xo({of:e}){let n=[...Map.groupBy(e,Qo)];return t(h,{children:[n.slice(0,Qe).map(([o,[s,a]])=>s&&t(Gd,{question:s,shared:!!a},o)),n.length>Qe&&t("p",{children:r(`Further questions: {n}. They appear after these.
还有 {n} 个问题，将在处理完以上问题后显示。`,{n:n.length-Qe})})]})}var Yo=({rows:e})=>t("small",{hidden:e<=Qe,children:r(`The preview covers {n} rows. Other rows that have a question are not started, and appear next.
预览涵盖 {n} 行。其余有问题的行不会启动，随后会显示。`,{n:Qe})}),Ln=class{left;asked=new Set;constructor(n){this.left=new Set(n)}first(){return[...this.asked.size>0?this.asked:this.left].slice(0,Qe)}async settle(n,o){this.asked.delete(n);let s=await o.catch(a=>{throw a instanceof ln&&this.asked.add(n),a});return this.left.delete(n),s}};var On=30,cn=e=>e.slice(0,On).join(", ")+(e.length>On?", …":"");function Qd({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var Fs=e=>cn(Object.values(e.unstarted??{}).flat().map(Qd)),pl=()=>t("p",{children:r(`A new run of the current version repeats every task.
将按当前版本启动新的运行，重新运行所有任务。`)});function Nn({plan:e}){let n=(...a)=>e.tasks.filter(({action:i})=>a.includes(i)).map(({name:i})=>i),[o,s]=[n("keep"),n("continue","repeat","add")];return e.new_run&&e.tasks.length===0?t(pl,{}):e.new_run?t(h,{children:[e.new_workspace&&t(T,{tone:"warn",children:r(`The workspace starts empty, without the files of omitted tasks.
工作区开始时为空，不含其余任务的文件。`)}),t(re,{rows:[[r(`Will run: {n} of {total} tasks
将运行 {total} 个任务中的 {n} 个`,{n:s.length,total:e.tasks.length}),t("strong",{children:cn(s)})],[r(`Omitted
未包含`),cn(o)]]})]}):t(h,{children:[t(re,{rows:[[r(`Kept
保留`),cn(o)],[r(`Marked as done
标记为完成`),cn(n("mark_done"))],[r(`Passed without running
未运行即跳过`),Fs(e)],[r(`Will run
将运行`),cn(s)],[r(`Skipped or removed
跳过或移除`),cn(n("skip","remove"))],[r(`New workspace
新工作区`),e.new_workspace]]}),(e.question?.doubts??e.notes)?.map(({text:a})=>t(T,{tone:"warn",children:a},a))]})}function tr(e,{answer:n,tasks:o=[]}){return n==="again"?{latest:!0}:n==="from_task"?{...e,from_tasks:o}:n==="mark_done"?{...e,keep:!0,mark_done:[...e.mark_done??[],...o]}:{...e,keep:n==="keep"}}var er=(e,n)=>I("POST",pe(e,"/retry/plan"),n);async function Lt(e,n,o){let s=await er(e,n),a=s.question&&Zo(s.question,o),i=a?tr(n,a):n,l=()=>I("POST",pe(e,"/retry"),i);if(!s.question)return{questions:[],options:i,start:l,effect:t(Nn,{plan:s})};let c=[s.question];if(!a)return{questions:c,options:i,start:()=>Promise.reject(new ln)};let m=i.latest?t(pl,{}):await er(e,i).then(d=>t(Nn,{plan:d}),eo);return{questions:c,options:i,start:l,effect:m}}var jn=({questions:e,effect:n})=>t(h,{children:[t(Xo,{of:e}),n]});function Zd(e,n){let o=new Ln(e),s=async(i,l)=>Lt(i.id,await n(i,l),l),a=async(i,l)=>{let{questions:c,effect:m}=await s(i,l).catch(u=>({questions:[],effect:eo(u)})),d=e.length>1&&m&&t("strong",{children:An(i,"").name});return{questions:c,effect:t(h,{children:[d,m]},i.id)}};return{perform:(i,l)=>o.settle(i,s(i,l).then(({start:c})=>c())),preview:async i=>{let l=await Promise.all(o.first().map(c=>a(c,i)));return t(h,{children:[t(jn,{questions:l.flatMap(({questions:c})=>c),effect:l.map(({effect:c})=>c)}),t(Yo,{rows:e.length})]})}}}p();p();p();p();var it=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),Ze=(e=[],n)=>e.filter((o,s)=>s!==n),oo=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function Wt(e,n=[]){let o=n.find(s=>/[,，]/.test(s)&&e.includes(s));return o?e.split(o).flatMap((s,a)=>[...a>0?[o]:[],...Wt(s,n)]):e.split(/[,，]/).map(s=>s.trim()).filter(Boolean)}p();var wt=e=>typeof e=="object"&&e!==null&&Object.getPrototypeOf(e)===Object.prototype;function Ds(e){let n=o=>Object.fromEntries(Object.entries(o).sort(([s],[a])=>s<a?-1:1));return JSON.stringify(e??null,(o,s)=>wt(s)?n(s):s)}var lt=(e,n)=>Ds(e)===Ds(n),fl=new Set(["tasks","params","receivers","files","pools"]),hl=new Set("add after approvers at depends_on holidays mention mute on one_of overlap_by shared_with to values workdays".split(" "));function Es(e,n,o){let s=c=>{let m=new Map;return c.map(d=>{let u=Ds(fl.has(e)&&wt(d)?d.name:d),f=(m.get(u)??0)+1;return m.set(u,f),`${f} ${u}`})},[a,i]=[s(n),s(o)],l=!fl.has(e)&&!hl.has(e)&&a.length===i.length&&i.filter((c,m)=>c!==a[m]).length===1;return new Map((l?a:i).map((c,m)=>[c,o[m]]))}function Xd(e,n,o){let s=i=>[...i.keys()].filter(l=>!e.has(l)).sort(),a=([i,l])=>!(n.has(i)&&o.has(i))&&!lt(n.get(i),l)&&!lt(o.get(i),l);return!lt(s(n),s(o))&&[...e].some(a)}function nr(e,n,o){let s=[],a=(l,c,m,d,u)=>{let[f,g,b]=[Es(c,m,m),Es(c,m,d),Es(c,m,u)];if(Xd(f,g,b))return;let y=[...new Set([...b.keys(),...g.keys()])].flatMap((v,w)=>{let L=g.get(v)??b.get(v),J=wt(L)&&typeof L.name=="string"?L.name:w+1,W=i(`${l} ${J}`,"",f.get(v),g.get(v),b.get(v));return W===void 0?[]:[W]});return y.length===0&&d.length>0&&u.length>0?void 0:y},i=(l,c,m,d,u)=>{if(lt(d,m))return u;if(lt(u,m)||lt(u,d))return d;let f=[m,d,u].filter(g=>g!==void 0);if(f.every(wt)&&(c!==""||d&&u)){let g=[...new Set(f.flatMap(Object.keys))],b=(v,w)=>wt(v)&&Object.hasOwn(v,w)?v[w]:void 0,y=v=>i(`${l} ${v}`,v,b(m,v),b(d,v),b(u,v));return Object.fromEntries(g.map(v=>[v,y(v)]).filter(([,v])=>v!==void 0))}if(f.every(Array.isArray)&&(hl.has(c)||f.flat().every(wt))){let g=y=>y??[],b=a(l,c,g(m),g(d),g(u));if(b)return b}return s.push(l.trim()),d};return{merged:i("","",e,n,o),overlaps:s}}H(["off","已关闭"]);function me(e,n){let[o]=_(()=>e);return s=>lt(n(s),n(o))?o:s}var Ot=di(0);function yl(e){be(()=>{if(e)return Ot.value++,()=>{Ot.value--}},[e])}function U(e){let{label:n,value:o,onChange:s,error:a,hint:i=a,rows:l,wide:c,masked:m,type:d="text",...u}=e,f=Ro(),g=me(o,L=>L?.replace(/\r\n?/g,`
`)??""),[b]=_(/[\r\n]/.test(o??"")),y=l??(b?1:void 0),v=a!==void 0;yl(v);let w={...u,id:f,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":v,"aria-describedby":i&&`${f}-hint`,onInput:L=>s(g(L.currentTarget.value))};return t("div",{class:c??y?"field wide":"field",children:[t("label",{for:f,children:n}),y?t("textarea",{...w,class:"mono",rows:Math.min(20,Math.max(y,w.value.split(`
`).length))}):t("input",{...w,type:d,class:m?"masked":void 0}),i&&t("small",{id:`${f}-hint`,children:i})]})}function $n({value:e,onChange:n,...o}){let[s=[]]=_(e),[a,i]=_(s.join(", ")),l=me(e,(m=[])=>m);return t(U,{...o,value:a,onChange:m=>{i(m),n(l(Wt(m,s)))}})}function or({value:e,onChange:n,hint:o,...s}){let[a,i]=_(e?.toString()??""),l=d=>/^\s*\d{0,15}\s*$/.test(d),c=d=>{i(d),l(d)&&n(d.trim()?Number(d):void 0)},m=l(a)?void 0:r(`Enter a whole number.
请输入整数。`);return t(U,{...s,inputMode:"numeric",error:m,hint:m??o,value:a,onChange:c})}var Fn=({spec:e,change:n,stored:o})=>t(h,{children:[t(U,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(U,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!!o,value:e.namespace,onChange:s=>n({namespace:s})})]});function Ie({label:e,name:n,value:o,options:s,onChange:a}){let[i]=_(o),l=[...new Set([i,o])].filter(m=>!Object.hasOwn(s,m)),c=[...Object.entries(s),...l.map(m=>[m,m])];return t(ae,{label:e,name:n,value:o,options:c,onChange:m=>a(m.currentTarget.value)})}function He({label:e,checked:n=!1,onChange:o}){return t(Oe,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function Is({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}function Ht({label:e,options:n,value:o,onChange:s}){let a=me(o,(i=[])=>i.toSorted());return t(Is,{label:e,children:n.map(([i,l],c)=>t(He,{label:l,checked:o?.includes(i),onChange:m=>s(a(oo(o,i,m)))},c))})}var rr=e=>nn(`2024-01-0${e+1}`,{weekday:"short"}),gl=[86400,3600,60,1];function bl(e,n){return/^\s*(\d+\.?\d*|\.\d+)?\s*$/.test(e)?Number(e)?`${(Number(e)*n).toFixed(3)}s`:"":Ai(e)}function mn({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=_(()=>{let g=je(o??"")/1e3,b=g?gl.find(y=>g%y===0)??1:60;return{amount:g?String(g/b):"",unit:b}}),m=me(o,(g="")=>Math.round(je(g))||0),d=(g,b)=>{c({amount:g,unit:b});let y=bl(g,b);y!==void 0&&a(m(y||void 0))},u=bl(i,l)===void 0;yl(u);let f=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{inputMode:"decimal",autocomplete:"off",name:n,"aria-invalid":u,"aria-label":e,placeholder:s,value:i,onInput:g=>d(g.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:g=>d(i,Number(g.currentTarget.value)),children:gl.map((g,b)=>t("option",{value:g,children:f[b]},g))})]}),u&&t("small",{children:r(`Enter a number, and choose its unit.
请输入数字，并选择单位。`)})]})}function ro({of:e}){if(e instanceof fe&&e.diagnostics.length===0)return t(T,{tone:"bad",children:e.message});let n=e instanceof fe?e.diagnostics:e;return t(h,{children:[...new Map(n.map(({summary:o,detail:s,warning:a})=>[s||o,a]))].map(([o,s])=>t(T,{tone:s?"warn":"bad",children:t("span",{lang:"en",children:o})},o))})}function xe({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(ro,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}p();var sr="(form)",Nt="(redacted)",wl=(e,n)=>e==="pool"?{kind:e,name:n}:{kind:e,...Se(n)},ar=(e,n)=>e.name===n.name&&e.namespace===n.namespace,kl=({kind:e,namespace:n,name:o})=>R(`/v1/${e}s/${encodeURIComponent(o)}/definition`,{namespace:n});function so(e,n){let{jobs:o,receivers:s=[],pools:a=[],calendars:i=[],defaults:l=[],executor_apps:c=[]}=e;return[o,s,a,i,l,c].flat().length===1?e[`${n}s`]?.[0]:void 0}async function ir(e,n,o){let s=so(await I("POST",R("/v1/parse",{namespace:o}),{files:[n]}),e);if(!s)throw new fe(r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`),400);return s}async function lr(e,n,o){return(await I("POST","/v1/print",{[e]:n,json:o.name?.endsWith(".json")})).text??""}function vl({jobs:e,pools:n=[],receivers:o=[],declared:s=[]},a){return{job:e.map(({job:l,action:c})=>({...l,created:c==="create"})),pool:n,receiver:o,calendar:s.filter(({kind:l})=>l==="calendar")}[a.kind].some(l=>ar(l,a)&&l.created)}p();p();var cr=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");function ao(e=""){let n={url:r(`Webhook URL
Webhook 地址`),secret:r(`Signing secret
签名密钥`),routing_key:r(`Routing key
路由密钥`),server:r(`Mail server
邮件服务器`),from:r(`Sender
发件人`),to:r(`Recipients, separated by commas
收件人（用逗号分隔）`),username:r(`User name
用户名`),password:r(`Password
密码`),command:r(`Program
程序`)};return(x.find(({name:o})=>o===e)?.destination??[]).map(({name:o,required:s,secret:a})=>({name:o,label:n[o]??o,required:s,masked:a&&o!=="url",placeholder:o==="server"?"mail.example.com:587":void 0}))}function mr(e,n){return e==="to"?Wt(n):e==="secret"||e==="password"?cr(n):n.trim()}p();var Ms=()=>({failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)}),Js=()=>({...Ms(),slow:r(`A run is slow
运行缓慢`),lost:r(`An attempt is lost
尝试丢失`),retry:r(`An attempt is retried
尝试将被重试`),start:r(`A run starts
运行开始`),approval:r(`A task waits for approval
任务等待审批`),problem:r(`Any other problem arises
出现其他问题`),deleted:r(`A job is deleted
作业被删除`),node_lost:r(`A node is unreachable
节点失联`),node_faulty:r(`A node cannot start work
节点无法启动任务`),scaling_stuck:r(`Autoscaling is stuck
自动伸缩受阻`),no_leader:r(`There is no leader
没有主节点`),clock_off:r(`A clock is wrong
时钟偏差`),disk_full:r(`A disk is nearly full
磁盘将满`),receiver_failing:r(`Another receiver is failing
其他接收方发送失败`)});function Yd({of:e,spec:n,change:o,stored:s}){let{name:a,label:i,required:l,masked:c,placeholder:m}=e,d=n[a],[u,f]=_(typeof d=="string"&&d!==Nt?d:"");if(a==="to")return t($n,{label:i,name:a,wide:!0,value:n.to,onChange:y=>o({to:y})});let g=s?.content.receivers?.[0]?.[a]===Nt,b=y=>{f(y),o({[a]:mr(a,y)||(g?Nt:void 0)})};return t(h,{children:[t(U,{label:i,name:a,wide:a==="url",masked:c&&!u.startsWith("${"),placeholder:m,hint:d===Nt?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):void 0,value:u,onChange:b}),g&&!l&&!u&&t(He,{label:r(`Remove the stored value
移除已存储的值`),checked:!d,onChange:y=>o({[a]:y?void 0:Nt})})]})}function eu({spec:e,change:n,stored:o}){let s=new Set([...o?.accepts??Object.keys(Js()),...e.on??[]]),a=me(e.language,(i="en")=>i);return t(A,{title:r(`Events
事件`),children:t(xe,{title:r(`Events
事件`),children:[t("div",{class:"wide",children:t(He,{label:r(`Send only the events that jobs add
仅发送作业自行添加的事件`),checked:e.onlyAdded,onChange:i=>n({onlyAdded:i})})}),!e.onlyAdded&&t(Ht,{label:r(`Send a message when:
在以下情况发送消息：`),options:Object.entries(Js()).filter(([i])=>s.has(i)),value:e.on,onChange:i=>n({on:i})}),t(Ie,{label:r(`Language of the messages
消息语言`),name:"language",value:e.language??"en",options:{en:"English",zh:"中文"},onChange:i=>n({language:a(i)})})]})})}var tu=e=>t(h,{children:[t(T,{tone:"info",children:r(`If a job file defines this receiver, applying that file undoes the edit.
如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(A,{title:r(`Destination
发送目标`),children:t(xe,{title:r(`Destination
发送目标`),children:[t(Fn,{...e}),ao(e.spec.kind).map(n=>t(Yd,{...e,of:n},n.name))]})}),!e.spec.every&&t(eu,{...e})]}),io={name:"receiver",title:e=>r(`Edit receiver {name}
编辑接收方 {name}`,{name:e}),page:({namespace:e})=>R("/ui/receivers",{ns:e}),requires:({namespace:e,every:n,all_namespaces:o})=>n||o?{to:"administer"}:{to:"apply",namespace:e},blank:()=>({}),Fields:tu,toForm:e=>({...e,onlyAdded:!e.on?.length}),useResult:({on:e,onlyAdded:n})=>({finish:({onlyAdded:o,...s})=>o?{...s,on:[]}:s,incomplete:n||e?.length?"":r(`Choose at least one event, or send only the events that jobs add.
请至少选择一个事件，或选择仅发送作业自行添加的事件。`)}),hasSecrets:!0};p();p();function lo({from:e,to:n,name:o,yearly:s}){return[[e,n].filter(Boolean).map(i=>s?i?.slice(5):i).join(".."),o].filter(Boolean).join(" ")}var xl=1972;function nu(e){let[,n="",o,s]=/^(\S+?)(?: ?\.\. ?(\S+))?(?:\s+(.*))?$/s.exec(e)??[];return/^\d\d-\d\d$/.test(n)?{from:`${xl}-${n}`,to:o&&`${xl+ +(o<n)}-${o}`,name:s,yearly:!0}:{from:n,to:o,name:s}}function Tl(e,n){let o=new Map(n.map(a=>[lo(a),a]));return e.split(`
`).map(a=>a.trim()).filter(Boolean).map(a=>o.get(a)??nu(a))}var Bs=({nth:e})=>!!e,Cl=(e=[])=>e.flatMap(n=>Bs(n)?[]:lo(n)).join(`
`);function _l({value:e,onChange:n,...o}){let[s=[]]=_(e),[a,i]=_(Cl(e)),l=me(e,Cl),c=s.filter(Bs),m=u=>{i(u);let f=s.filter(g=>!Bs(g));n(l([...c,...Tl(u,f)]))},d=[r(`One per line: 2030-10-03, 2030-10-01..2030-10-07, or 12-25 for every year. A name may follow.
每行一项：2030-10-03、2030-10-01..2030-10-07，或表示每年的 12-25。后面可以加上名称。`),c.length>0&&r(`Yearly rules that only the job file shows: {n}.
另有 {n} 条每年重复的规则，仅在作业文件中显示。`,{n:c.length})];return t(U,{...o,rows:4,hint:d.filter(Boolean).join(" "),value:a,onChange:m})}var Rl=["mon","tue","wed","thu","fri","sat","sun"],Sl=(e=["sat","sun"])=>Rl.filter(n=>e.includes(n));function ou(e){let{spec:n,change:o}=e,s=me(n.weekend,Sl);return t(A,{title:r(`Working days and holidays
工作日和假日`),children:t(xe,{title:r(`Working days and holidays
工作日和假日`),children:[t(Fn,{...e}),t(U,{label:r(`Country
国家或地区`),name:"country",placeholder:"DE-BY",hint:r(`Optional. Its public holidays are days off.
可选。该国的法定假日为休息日。`),value:n.country,onChange:a=>o({country:a})}),t(Ht,{label:r(`Weekend
周末`),options:Rl.map((a,i)=>[a,rr(i)]),value:Sl(n.weekend),onChange:(a=[])=>o({weekend:s(a.length>0?a:["none"])})}),t(_l,{label:r(`Holidays
假日`),name:"holidays",value:n.holidays,onChange:a=>o({holidays:a})}),t(_l,{label:r(`Working days that override all days off
调休工作日（优先于所有休息日）`),name:"workdays",value:n.workdays,onChange:a=>o({workdays:a})})]})})}var Pl={name:"calendar",title:e=>e?r(`Edit calendar {name}
编辑日历 {name}`,{name:e}):r(`New calendar
新建日历`),page:e=>Mt(C({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ft()}),Fields:ou,useResult:({name:e})=>({finish:n=>n,incomplete:e?"":r(`Enter a name.
请输入名称。`)})};p();var ru=({spec:e,change:n,stored:o})=>t(A,{title:r(`Pool
资源池`),children:t(xe,{title:r(`Pool
资源池`),children:[t(U,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(or,{label:r(`Limit
上限`),name:"limit",hint:r(`The number of units. A task takes one, unless it asks for more.
资源池的单位数。每个任务占用一个单位，除非它申请更多。`),value:e.limit,onChange:s=>n({limit:s})})]})}),Al={name:"pool",title:e=>e?r(`Edit pool {name}
编辑资源池 {name}`,{name:e}):r(`New pool
新建资源池`),page:({name:e})=>It(e),requires:()=>({to:"administer"}),blank:()=>({limit:1}),Fields:ru,useResult:({name:e,limit:n})=>({finish:o=>o,incomplete:e&&n?"":r(`Enter a name and a limit.
请输入名称和上限。`)})};p();p();var dr=()=>({keep:r(`Keep what has succeeded
保留已成功的部分`),again:r(`Run everything again
全部重新运行`),next_run:r(`The next run does the work
由下一次运行完成`)});p();p();p();var kt=({children:e})=>t(he,{children:[t(Bi,{}),e]}),ct=()=>({namespace:to()||"*"}),En=()=>t(K,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:to()||Ao(),required:!0}),Dn=({id:e})=>t("strong",{class:"name",title:e,children:t($e,{id:e})}),vt=(e,n)=>({title:r(`Actions
操作`),head:t(Ho,{children:r(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:[n?.(o),e(o).map(s=>t(E,{action:s},s.verb))]})});function su(){let[e,n]=_("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(h,{children:[t(ae,{name:"kind",label:r(`Type
类型`),options:x.filter(s=>s.inDialog).map(({name:s})=>[s,o[s]??s]),value:e,onChange:s=>n(s.currentTarget.value)}),ao(e).map(({masked:s,...a})=>t(K,{...a,class:s?"masked":void 0,spellcheck:!1},`${e} ${a.name}`))]})}async function au(e,n=q(e,"namespace").trim()){let[o,s]=[q(e,"name").trim().normalize(),q(e,"kind")],a=Object.fromEntries(ao(s).map(c=>[c.name,mr(c.name,q(e,c.name))])),i={namespace:n.normalize()||"default",name:o},l={jobs:[],receivers:[{...a,...i,kind:s}],edits:[{...i,kind:"receiver",revision:""}]};await I("PUT","/v1/jobs",l)}var ur=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(h,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(K,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(En,{}),t(su,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>au(n,e)}]});p();function xt(e,n){let o={},s={...e.parked};for(let a of Object.keys(n)){let i=e[a]??s[a];[o[a],s[a]]=n[a]?[i,void 0]:[void 0,i]}return{...o,parked:s}}function Ll(e){let n=o=>({...o,parked:void 0});return{...n(e),params:e.params?.map(n),schedules:e.schedules?.map(n),tasks:e.tasks?.map(n)}}function pr(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function Ol({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}var qs=({parked:e},n)=>n??e?.timezone??"UTC";function Nl(e,n){let o=({timezone:s,parked:a})=>s||n?s:a?.timezone;return{...e,schedules:e.schedules?.map(s=>({...s,timezone:o(s)}))}}function zs(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?Ze(i,n):it(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var iu={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Vt=e=>iu[e||"exec"]??{};function jl(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=Vt(n),m=xt(e,{command:s,args:s&&!a,env:s,user:s,shell:a,script_references:a,http:l,handler:c,container:i,...(e.shards??e.parked?.shards)?.per_executor&&{shards:c&&!(e.handler??e.parked?.handler)?.routing}});return s&&m.command===void 0&&(m.user??=o),l&&(m.http??={url:""}),c&&(m.handler??={app:"",name:""}),i&&(m.container??={image:""}),{...m,driver:n}}var co=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function $l(e,n){let o=n==="broadcast",s={...e.handler,routing:o?void 0:n};if(!o&&!e.shards?.per_executor)return{handler:s};let a=e.shards&&{...e.shards,per_executor:void 0},i=xt({...e,shards:a},{shards:o});return{...i,handler:s,shards:o?{...i.shards,per_executor:!0}:void 0}}function Fl({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Vt(n).process&&!a?o:s?.url??a?.image??!0)}function El(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Vt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function Ws({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>Wt(a)[0]===a)?s:void 0}function Hs(e){let n=Wt(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Dl=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function fr({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function Il(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:oo(i.add,s,!1),mute:oo(i.mute,s,!1)};return fr(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function Ml({spec:e,change:n,problemsOf:o}){let s=S(R("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a=Ms(),i=me(e.receivers,(c=[])=>s.data?.items.map(({spec:{name:m,on:d=[]}})=>{let u=c.find(f=>f.name===m)??{};return Object.keys(a).map(f=>fr(u,d,f))})),l=({items:c})=>{let m=c.filter(d=>!d.spec.every);return m.length===0?t(V,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:d,kind:u,on:f=[]},accepts:g})=>{let b=Object.entries(a).filter(([v])=>g?.includes(v)??!0),y=e.receivers?.findIndex(v=>v.name===d)??-1;return t(xe,{title:d,problems:o(`receiver ${y}`),children:t(Is,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:d,kind:u}),children:b.map(([v,w])=>t(He,{label:w,checked:fr(e.receivers?.[y]??{},f,v),onChange:L=>n({receivers:i(Il(e.receivers,d,f,v,L))})},v))})},d)})};return t(A,{title:r(`Alerts
告警`),actions:t(E,{action:ur(e.namespace)}),children:t(X,{of:s,children:l})})}p();function Vs(e,n){return typeof e=="string"?n(e):Array.isArray(e)?e.map(o=>Vs(o,n)):wt(e)?Object.fromEntries(Object.entries(e).map(([o,s])=>[o,Vs(s,n)])):e}function Jl(e,n,o){let s=(a,i)=>{let l=n[Number(i)];if(!l)return a;let c=o.findIndex(({source:m})=>m===l.source);return`\${expr.${c>=0?c:o.push(l)-1}}`};return Vs({...e,exprs:void 0},a=>a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,s))}function Bl(e,n,o){let s=[],a=m=>({...m,tasks:m.tasks?.map(d=>Jl(d,d.exprs??[],s))}),{merged:i,overlaps:l}=nr(a(e),a(n),a(o)),c=i.tasks?.map(m=>{let d=[];return{...Jl(m,s,d),exprs:d.length>0?d:void 0}});return{merged:{...i,tasks:c},overlaps:l}}p();function lu(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function cu({param:e,fixed:n,change:o}){let s={string:r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)},a=me(e.type,(c="string")=>c),i=me({required:e.required,default:e.default},c=>[!!c.required,c.default??""]),l=c=>{let m=xt(e,{default:!c});o({...m,...i({required:c,default:c?void 0:m.default??""})})};return t(h,{children:[t(U,{label:r(`Parameter name
参数名称`),name:"param",value:e.name,readOnly:n,hint:n?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):lu(e.name),onChange:c=>o({name:c})}),t(Ie,{label:r(`Type
类型`),name:"type",value:e.type??"string",options:s,onChange:c=>o({type:a(c)})}),!e.required&&t(U,{label:r(`Default value
默认值`),name:"default",value:e.default,onChange:c=>o({default:c})}),t(U,{label:r(`Description
描述`),name:"param-description",wide:!0,value:e.description,onChange:c=>o({description:c})}),t(He,{label:r(`Required
必填`),checked:e.required,onChange:l}),t(He,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:e.sensitive,onChange:c=>o({sensitive:c||void 0})})]})}function ql({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:pr("param",s),default:""}]});return t(A,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(V,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((i,l)=>{let c=Dl(e,i.name)&&s.filter(({name:m})=>m===i.name).length===1;return t(xe,{title:`${r(`Parameter
参数`)} ${l+1}`,problems:o(`param ${l}`),onRemove:c?void 0:()=>n({params:Ze(s,l)},!0),children:t(cu,{param:i,fixed:c,change:m=>n({params:it(s,l,m)})})},l)})]})}p();var dn="label.",zl=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function mu({rule:e,change:n}){let o=Ro(),s=S("/v1/nodes?per_page=1000").data?.items??[],a=Ws(e),[i,l]=_(a?.join(", ")??""),{attribute:c=""}=e,m=c.startsWith(dn)?c.slice(dn.length):void 0,[d,u]=_(m??""),f=me({operator:e.operator,value:e.value,values:e.values},Ws);if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let g=y=>{l(y),n(f(Hs(y)))},b=y=>{u(y.trim()),n({attribute:dn+y.trim()})};return t(h,{children:[t(Ie,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":dn,options:{name:r(`Name
名称`),[dn]:r(`Label
标签`)},onChange:y=>n({attribute:y===dn?dn+d:y})}),m!==void 0&&t(U,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:b}),t(U,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:g}),t(zl,{id:`${o}-keys`,of:s.flatMap(({labels:y})=>Object.keys(y??{}))}),t(zl,{id:`${o}-values`,of:s.flatMap(({name:y,labels:v})=>m===void 0?y:v?.[m]??[])})]})}function Wl({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...Hs("")}]});return t(A,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(xe,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:Ze(e,l)}),children:t(mu,{rule:i,change:c=>o({constraints:it(e,l,c)})},e.length)},l)),t(xe,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(He,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i||void 0})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}p();p();var hr=["MON","TUE","WED","THU","FRI","SAT","SUN"],du=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Us({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=du.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?hr.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function Ks(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?hr.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var uu=["UTC",...Intl.supportedValuesOf("timeZone")],Gs=()=>({cron:"0 9 * * *",parked:{timezone:Intl.DateTimeFormat().resolvedOptions().timeZone}});function Qs({timezone:e,namespace:n=""},o){let{data:s,error:a}=S(o?null:R("/v1/defaults",{per_page:1e3}));if(o)return{zone:e??o.default_timezone,unknown:""};let i=s?.items.find(l=>l.namespace===(n||"default"));return{zone:e??i?.timezone,unknown:s?"":a?.message??r(`Loading…
加载中…`)}}var Hl=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function pu({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:ue.value,job:e.name,namespace:e.namespace},{data:i}=S(s?R("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Hl(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Hl(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:qi(Date.parse(l),kn(i.timezone))},l))]})}function fu({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=_(()=>Us(e)),l=me(e.cron,d=>{let u=Us({cron:d});return u.repeat==="cron"?d:Ks(u.repeat,u)}),c=(d,u=s)=>{i({...a,...d,repeat:u});let[f,g]=[u==="interval",u==="at"],b=xt(e,{every:f,from:f,at:g,day_match:!f&&!g}),y=s==="cron"?e.cron:e.parked?.cron,w=f||g?void 0:u==="cron"?y??e.cron??"":l(Ks(u,{...a,...d}));o({...b,cron:w,every:f?b.every??"1h":void 0,parked:{...b.parked,cron:y}})},m={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...(e.at??e.parked?.at)&&{at:r(`At fixed times
在指定时间`)}};return t(h,{children:[t(Ie,{label:r(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:d=>c({},d)}),s==="monthly"&&t(U,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:d=>c({day:d})}),["daily","weekly","monthly"].includes(s)&&t(U,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:d=>c({time:d})}),s==="interval"&&t(mn,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:d=>o({every:d})}),s==="cron"&&t(U,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:d=>o({cron:d})}),t(U,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:d=>o({timezone:d||void 0})}),s==="weekly"&&t(Ht,{label:r(`Days of the week
星期`),options:hr.map((d,u)=>[d,rr(u)]),value:a.days,onChange:(d=[])=>c({days:d})})]})}function Vl({spec:e,change:n,problemsOf:o,inherited:s}){let{schedules:a=[]}=e,i=t("button",{onClick:()=>n({schedules:[...a,Gs()]}),children:r(`Add a schedule
添加计划`)});return t(A,{title:r(`Schedule
计划`),actions:i,children:[a.length===0&&t(V,{children:r(`The job has no schedule.
此作业没有计划。`)}),a.map((l,c)=>t(xe,{title:`${r(`Schedule
计划`)} ${c+1}`,problems:o(`schedule ${c}`),onRemove:()=>n({schedules:Ze(a,c)},!0),children:[t(fu,{schedule:l,zone:qs(l,s),change:m=>n({schedules:it(a,c,m)})}),l.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(gt,{of:l.params})]}),l.cron&&t(pu,{spec:e,schedule:l,zone:l.timezone??qs(l,s)})]},c)),t("datalist",{id:"zones",children:uu.map(l=>t("option",{value:l},l))})]})}p();p();p();p();var Zs=200,hu=2e3;function ge(e,n,o,s="page"){let a=R(e,{...n,page_token:k(s)}),[i,l]=_({list:a,row:0}),c=Math.max(i.list===a?i.row:0,Pe("row")),m=Math.min((Math.floor((c+Zs/2)/Zs)+1)*Zs,hu),d=R(e,{...n,page_token:k(s),per_page:m}),u=S(d,o),f=te(a);f.current=a;let g=Ct((b,y)=>{let v=f.current;l(w=>w.list===v&&y<=w.row?w:{list:v,row:y})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:As(u.of)!==As(d),onRange:g,pageParam:s}}function gu({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),k("page")&&t("a",{href:$({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:$({page:n,row:null}),children:r(`Older
更早`)})]})}function Ul({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Me({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(h,{children:[t(le,{of:e}),t(ve,{of:e.data}),t(B,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Ul(e,n)}),(s??k(e.pageParam))&&t("div",{class:"card-foot",children:[k(e.pageParam)&&t("a",{href:$({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:$({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function In({list:e,empty:n,...o}){return t(h,{children:[t(le,{of:e}),t(ve,{of:e.data}),t(B,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Ul(e,n)}),t(gu,{list:e})]})}function gr({namespace:e,name:n}){let o=C({namespace:e,name:n});return t("a",{class:"name",href:R("/ui/executors",{ns:e,app:n}),title:o,children:t($e,{id:o})})}var bu=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:G(C(e)),requires:{to:"administer"},perform:()=>I("DELETE",R(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function yu({app:e}){return e.token_missing?t(O,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(O,{state:"ok"}):t(O,{state:"degraded",children:r(`no executor
没有执行器`)})}var wu=()=>[{title:r(`App
应用`),cell:e=>t(gr,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(yu,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>N(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>N(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(M,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(M,{text:e.token_secret})},{...vt(e=>[bu(e)]),width:90}],ku=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(M,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>N(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(gr,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:_e,cell:e=>t(P,{at:e.registered_at})}];function vu(){return t(V,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function xu(){let e={on:["audit"],every:3e3},n=ge("/v1/executor-apps",ct(),e),o=ge("/v1/executors",{...ct(),app:k("app")},e,"executors"),s=k("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===k("app"));return t(D,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(kt,{children:t(De,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!k("page")?t(vu,{}):t(h,{children:[t(Me,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:wu(),keyOf:C,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(A,{title:r(`Registered executors
已注册的执行器`),children:t(Me,{label:r(`Registered executors
已注册的执行器`),list:o,columns:ku(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var Xs=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function Kl({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:co(s)}:[]);return o?.length?t(B,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(M,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(M,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(gr,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(Ce,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>Xs()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}p();p();p();var Ys=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,Tu=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function Cu(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function ea(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!Ys.test(a)){s+="$${";continue}let l=Cu(a,0);if(l<0)return;s+=`\${${_u(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function _u(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:Tu(e)?e:`expr.${n.push({source:e})-1}`}function Su(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!Ys.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!Ys.test(l)?" ":""}${l}}${s}`},"")}function Gl(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!Vt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var ta=e=>({...e,tasks:e.tasks?.map(n=>Gl(n,(o,s)=>Su(o,s,n.exprs)))});function Ql(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=Gl(o,(i,l)=>ea(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}function Tt({script:e=!1,error:n,...o}){let s=ea(o.value??"",e)===void 0;return t(U,{...o,error:s?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):n})}var Zl=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Ru([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function Xl({task:e,change:n}){let[o,s]=_(()=>Object.entries(e.env??{}).map(Ru)),a=me(e.env,(c={})=>c),i=c=>{s(c);let m=c.filter(({name:u,value:f,secret:g})=>u&&(!g||Zl.test(f))),d=Object.fromEntries(m.map(({name:u,value:f,secret:g})=>[u,g?`\${secrets.${f}}`:f]));n({env:a(d)})},l=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(h,{children:[o.map(({name:c,value:m,secret:d,key:u},f)=>{let g=w=>i(it(o,f,w)),b=d?U:Tt,y=c?o.slice(0,f).some(w=>w.name===c):m!=="",v=d&&c!==""&&!Zl.test(m);return t("div",{class:"wide row",children:[t(U,{label:r(`Variable
变量`),name:"env",value:c,error:y?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:w=>g({name:w})}),t(b,{label:d?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:m,error:v?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:w=>g({value:w})}),t(He,{label:r(`From a secret
取自机密`),checked:d,onChange:w=>g({secret:w})}),t("button",{class:"link",onClick:()=>i(Ze(o,f)),children:r(`Remove
移除`)})]},u)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:l,children:r(`Add an environment variable
添加环境变量`)})})]})}var ec=()=>nt.value?.as?.[0],na=e=>({name:e,driver:"shell",user:ec()}),br=({driver:e})=>Vt(e).process;function Pu({task:{args:e=[]},change:n}){return t(h,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(Tt,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Ze(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function Au({task:e,change:n}){let{handler:o,shards:s}=e,a=m=>n({handler:{...o,...m}}),i=Xs(),l=me(o?.routing,m=>co({handler:{routing:m}})),c=m=>{let d=$l(e,m);n(m==="broadcast"?d:{...d,handler:{...d.handler,routing:l(m)}})};return s&&!s.per_executor&&delete i.broadcast,t(h,{children:[t(U,{label:r(`App
应用`),name:"app",value:o?.app,onChange:m=>a({app:m})}),t(U,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:m=>a({name:m})}),t(Ie,{label:r(`Routing
路由策略`),name:"routing",value:co(e),options:i,onChange:c}),t(Tt,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:m=>a({params:m})})]})}var tc=["bash -euo pipefail","#! line"],Yl=(e="")=>tc.includes(e)?"":e;function Lu({task:e,change:n}){let[o,s]=_(Yl(e.shell)),a=me(e.shell,Yl),i=l=>{s(l),n({shell:a(l||void 0)})};return t(h,{children:[t(U,{label:r(`Shell
解释器`),name:"shell",placeholder:tc[0],value:o,onChange:i}),t(Tt,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:l=>n({command:l})})]})}function Ou({task:e,change:n}){let{http:o,container:s}=e;if(o){let a=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(i=>[i,i]));return t(h,{children:[t(Ie,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...a},onChange:i=>n({http:{...o,method:i||void 0}})}),t(Tt,{label:"URL",name:"url",wide:!0,value:o.url,onChange:i=>n({http:{...o,url:i}})}),t(Tt,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:i=>n({http:{...o,body:i}})}),t(U,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:i=>n({http:{...o,expected_body:i||void 0}})})]})}return e.handler?t(Au,{task:e,change:n}):Vt(e.driver).script?t(Lu,{task:e,change:n}):br(e)?t(h,{children:[s&&t(Tt,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:a=>n({container:{...s,image:a}})}),t(Tt,{name:"command",value:e.command,onChange:a=>n({command:a}),label:r(`Program
程序`),wide:!0}),t(Pu,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Nu({task:e,change:n}){let{retry:o}=e,s=a=>{let i=xt(e,{retry:a!==void 0});n(a===void 0?i:{...i,retry:{...i.retry,attempts:a}})};return t(h,{children:[t(mn,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(or,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",value:o?.attempts,onChange:s}),(o?.attempts??0)>1&&t(mn,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function ju({spec:e,change:n,at:o}){let[s,a]=_(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((f,g)=>g!==o&&f.name===u),l=u=>{a(u),i(u)&&n(zs(e,o,u))},[c]=_(Ol(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(U,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var $u=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],Fu=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:$u.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function nc({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...na(pr("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(A,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(Fu,{}),s.map((l,c)=>{let m=(f,g)=>n({tasks:it(s,c,f)},g),d=s.length>1?()=>n(zs(e,c),!0):void 0,u=l.driver||"exec";return t(xe,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(ju,{spec:e,change:n,at:c}),t(Ie,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:f=>m(jl(l,f,ec()))}),br(l)&&t(U,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:f=>m({user:f})}),t(Ou,{task:l,change:m},u),u==="approval"&&t(h,{children:[t($n,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:f=>m({approvers:f})}),t(He,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:f=>m({exclude_starter:f||void 0})})]}),br(l)&&t(Xl,{task:l,change:m}),s.length>1&&t(Ht,{label:r(`Starts after
在这些任务之后启动`),options:Ze(s,c).map(({name:f=""})=>[f,f]),value:l.depends_on,onChange:f=>m({depends_on:f})}),(br(l)||(l.http??l.handler))&&t(Nu,{task:l,change:m})]},c)})]})}var Eu=50,Du=({tasks:e=[]})=>e.length<=Eu&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Iu(e){let{spec:n,change:o,problemsOf:s}=e,a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)};return t(A,{title:r(`Job
作业`),children:t(xe,{title:r(`Job
作业`),problems:s("job"),children:[t(Fn,{...e}),t(U,{value:n.description,label:r(`Description
描述`),name:"description",wide:!0,onChange:i=>o({description:i})}),t(Ie,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:n.overlap??"",options:a,onChange:i=>o({overlap:i||void 0})}),t(Ie,{label:r(`Making up a failure (make_up)
失败后的补跑方式（make_up）`),name:"make_up",value:n.make_up??"",options:{"":r(`Default: ask if in doubt
默认：有疑问时询问`),...dr()},onChange:i=>o({make_up:i||void 0})}),t(mn,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:n.timeout,onChange:i=>o({timeout:i})}),t($n,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:n.shared_with,onChange:i=>o({shared_with:i})})]})})}var oc=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function Mu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":oc(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({...xt(e,{after_timezone:i==="same_day"}),after_when:i||void 0});return t(A,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(xe,{title:r(`Runs after
上游作业`),problems:[],children:[t(Ie,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(U,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function Ju(e){let n=Qs(e.spec,e.stored).zone;return t(h,{children:[t(Iu,{...e}),t(Mu,{...e,inherited:n}),t(Vl,{...e,inherited:n}),t(nc,{...e}),t(Wl,{...e}),t(ql,{...e}),t(Ml,{...e})]})}function Bu(e){return oc(e)&&!e.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):!e.name||(e.tasks?.some(Fl)??!0)?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""}var rc={name:"job",title:e=>e?r(`Edit {job}
编辑 {job}`,{job:e}):r(`New job
新建作业`),page:e=>Ne(C({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ft(),schedules:[Gs()],tasks:[na("main")]}),Fields:Ju,toForm:ta,useResult(e,n){let{zone:o,unknown:s}=Qs(e,n);return{finish:(a,i)=>Ql(Ll(Nl(El(a,i&&ta(i)),o))),incomplete:Bu(e)||s}},fits:Du,merge:Bl};p();var oa=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function sc({job:e,form:n}){let o=e?Q(e,"/versions"):null,{data:s,of:a}=S(o,{on:["job"],job:e}),i=a===o&&s?.items||[],{file:l="",commit:c}=i.find(m=>m.commit)??i[0]??{};return c?t(T,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:l,commit:oa(c)})}):!n||!l||l===sr?null:t(T,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:l})})}p();p();function Ut({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=te(null),[l,c]=_(),m=te({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},de(()=>{let u;return import("./codeview-52X34REA.js").then(({CodeView:f})=>{let{label:g,text:b,onChange:y}=m.current,v=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new f(i.current,g,b,v))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return be(()=>d?.setText(n),[d,n]),de(()=>d?.mark(s??[]),[d,s]),de(()=>a&&d?.reveal(a),[d,a]),t(h,{children:[!l&&t(Le,{}),l==="failed"&&t(T,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}p();p();function ac(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function ic(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}H(["leader","主节点"]);var qu=400,zu=1e3;async function Wu({name:e,text:n,variables:o,shadow:s,edits:a},i){let{values:l,bad:c}=ic(o);if(c)throw new fe(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:c}),400);return I("POST",R("/v1/plan",{namespace:i,with_body:!0}),{files:[{name:e,text:n}],variables:l,shadow:s,edits:a})}function yr({name:e,text:n,variables:o,shadow:s,edits:a},i){let[l,c]=_({answered:""}),[m,d]=_(0),u=te({busy:!1,missed:!1,took:0});de(()=>{let g=0,b=()=>{g=0,d(y=>y+1)};return vi(()=>({on:["job","pool","audit","leader"]}),()=>g||=setTimeout(b,Math.max(zu,Ri(u.current.took))))},[]),de(()=>{if(!l.error||!vn(l.error))return;let g=setTimeout(()=>d(b=>b+1),xn);return()=>clearTimeout(g)},[l]);let f=JSON.stringify([{name:e,text:n,variables:o,shadow:s,edits:a},i]);return de(()=>{let g=u.current,y=setTimeout(()=>{if(g.missed=g.busy)return;g.busy=!0;let v=performance.now();Wu(...JSON.parse(f)).then(w=>c({answered:f,plan:w}),w=>c({answered:f,error:oe(w)})).finally(()=>{g.busy=!1,g.took=performance.now()-v,g.missed&&d(w=>w+1)})},qu);return()=>clearTimeout(y)},[f,m]),{...l,request:f}}p();function lc(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}p();function cc({deleted:e,onReapply:n,onBusy:o}){let[s,a]=_(""),i=l=>{if(Ot.value>0){Ve(r(`Correct the marked fields.
请更正标出的字段。`));return}let c=l.currentTarget.closest(".plan");o(!0),n().then(()=>c?.focus(),m=>a(oe(m).message)).finally(()=>o(!1))};return t(T,{tone:"warn",children:[t("p",{role:"alert",children:e?r(`This was deleted after you opened it. Your changes are kept here, but have not been saved.
在你打开之后，它已被删除。你的更改仍保留在这里，但尚未保存。`):r(`A newer version was saved after you opened this one. Your changes are kept here, but have not been saved.
在你打开之后，已有更新的版本被保存。你的更改仍保留在这里，但尚未保存。`)}),s&&t("p",{role:"alert",children:r(`Your changes could not be applied: {error}
无法应用你的更改：{error}`,{error:s})}),t("p",{class:"conflict",children:t("button",{class:"primary",onClick:i,children:e?r(`Create it again with my changes
按我的更改重新创建`):r(`Apply my changes to the new version
将我的更改应用到新版本`)})})]})}var mc=({overlaps:e=[],secrets:n=[]})=>t(h,{children:[e.length>0&&t(T,{tone:"warn",children:r(`The newer version has also changed these attributes, and saving replaces its values with yours: {attributes}.
新版本也更改了以下属性，保存后将以你的值为准：{attributes}。`,{attributes:e.join(", ")})}),n.length>0&&t(T,{tone:"warn",children:r(`The newer version may have other secrets, and saving replaces these with yours: {attributes}.
新版本可能已更换机密，保存后以下属性将以你的值为准：{attributes}。`,{attributes:n.join(", ")})})]});p();var Hu={name:"new.hcl",text:""};function ra(e,n){if(!n)return{base:{file:Hu,revision:""},text:"",form:e.blank()};let{file:o,revision:s,content:a}=n;return{base:{file:o,revision:s},text:o.text??"",parsed:so(a,e.name)}}var wr=(e,n)=>e.toForm?.(n)??n,Vu=100;function sa(e,n){let[o,s]=_({});return de(()=>{if(e===void 0)return;let a=!1,i=()=>{n(e).then(c=>a||s({data:c,of:e}),c=>{a||(s(m=>({...m,of:e,error:oe(c)})),vn(oe(c))&&(l=setTimeout(i,xn)))})},l=setTimeout(i,Vu);return()=>{a=!0,clearTimeout(l)}},[e,n]),o}function dc(e,n){let o=i=>new Map(wt(i)||Array.isArray(i)?Object.entries(i):[]),s=o(e),a=([i,l])=>l===Nt?s.get(i)!==Nt:dc(s.get(i),l).length>0;return[...o(n)].filter(a).map(([i])=>i)}async function uc(e,n,{changed:o,newest:s,asText:a}){let i=b=>ir(e.name,b,s.namespace),l=ra(e,s),[c,m]=await Promise.all([i(n.base.file),i(s.file)]),d=o??await i({...n.base.file,text:n.text}),u=dc(d,c);if(lt(c,m))return{draft:{...n,base:l.base},secrets:u};let{merged:f,overlaps:g}=(e.merge??nr)(c,d,m);return a?{draft:{base:l.base,text:await lr(e.name,f,s.file)},overlaps:g,secrets:u}:{draft:{...l,form:wr(e,f)},overlaps:g,secrets:u}}p();var kr=new Map;addEventListener("beforeunload",e=>{kr.size>0&&!gi.leaving&&e.preventDefault()});var aa=e=>[zt.peek(),e].join(),vr=e=>kr.get(aa(e))??ui("sessionStorage",e);function xr(e,n,o=!1){!o&&pi("sessionStorage",e,n)||n===void 0?kr.delete(aa(e)):kr.set(aa(e),n)}p();p();p();p();function Mn(e){return e===void 0?"":typeof e=="string"&&/^\S(.*\S)?\n?$/s.test(e)?e:JSON.stringify(e)}function Uu(e,n){let[o,s]=[e.split(`
`),n.split(`
`)],a=Math.min(o.length,s.length),[i,l]=[0,0];for(;i<a-1&&o[i]===s[i];)i++;for(;i+l<a-1&&o.at(-1-l)===s.at(-1-l);)l++;let c=m=>[i>0?["…"]:[],m.slice(i,m.length-l),m.slice(m.length-l).join("")?["…"]:[]].flat().join(`
`);return{old:c(o),now:c(s)}}function ia({path:e,old:n,new:o}){let[,s]=/^(.*\b(?:holidays|workdays)) [\d-]+\+*$/.exec(e)??[];if(s){let a=i=>i?lo(i):"";return{kind:"items",path:s,old:a(n),now:a(o)}}if(n===void 0||o===void 0)return{kind:o===void 0?"unset":"set",path:e,old:Mn(n),now:Mn(o)};if(n===o)return{kind:"secret",path:e,old:"",now:""};if(Array.isArray(n)&&Array.isArray(o)&&!e.endsWith("args")){let a=(c,m)=>{let d=new Set(m.map(Mn));return c.map(Mn).filter(u=>!d.has(u))},[i,l]=[a(n,o),a(o,n)];if(i.length+l.length>0)return{kind:"items",path:e,old:i.join(", "),now:l.join(", ")}}return{kind:"changed",path:e,...Uu(Mn(n),Mn(o))}}var la=500;function Ku({change:e}){let{kind:n,old:o,now:s}=ia(e),a={old:"{old}",new:"{new}"},i={set:r(`is set to {new}
设置为 {new}`,a),unset:r(`is no longer set; it was {old}
不再设置，原为 {old}`,a),changed:r(`changes from {old} to {new}
从 {old} 改为 {new}`,a),secret:r(`has a new secret value
更换了机密值`),items:o?s?r(`gains {new} and loses {old}
新增 {new}，移除 {old}`,a):r(`loses {old}
移除 {old}`,a):r(`gains {new}
新增 {new}`,a)},l={"{old}":t("del",{class:"removed",children:o}),"{new}":t("ins",{class:"added",children:s})};return t(h,{children:i[n].split(/(\{old\}|\{new\})/).map((c,m)=>m%2?l[c]:c)})}function un({changes:e}){return t("ul",{class:"changes","aria-label":r(`Changes
变更`),children:[e.slice(0,la).map(n=>t("li",{children:[t("code",{children:ia(n).path})," ",t(Ku,{change:n})]},n.path)),e.length>la&&t("li",{children:r(`and {n} more
另有 {n} 项`,{n:e.length-la})})]})}var jt=100,Jn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),Tr=({created:e,changed:n})=>e?"create":n?"update":"none",Cr=({of:e})=>e.length>jt?t(V,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-jt})}):null;function pc({of:e=[]}){return t(h,{children:e.slice(0,jt).map(n=>t(T,{tone:"warn",children:n},n))})}function _r({error:e,onReveal:n}){return e.diagnostics.length===0?t(T,{tone:"bad",children:e.message}):t(h,{children:[e.diagnostics.slice(0,jt).map((o,s)=>t(T,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(Cr,{of:e.diagnostics})]})}function Gu({change:e}){let n=o=>t(P,{at:o,zone:e.timezone});return t(re,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function Qu({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:e.action})," ",t($e,{id:C(e.job)}),e.paused&&t(O,{state:"paused"}),e.shadow&&t(O,{state:"shadow"})]}),!!e.changes?.length&&t(un,{changes:e.changes}),e.waiting_runs&&t("p",{children:r(`The change also applies to {n} waiting run.|The change also applies to {n} waiting runs.
此更改也适用于 {n} 次等待中的运行。`,{n:e.waiting_runs})}),e.time_change&&t(Gu,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(P,{at:o,zone:n})},o))})]})}function ca({kind:e,namespace:n,name:o,among:s=[]}){let a=s.find(i=>i.kind===e&&i.namespace===n&&i.name===o);return a?t(un,{changes:a.changes}):null}function fc({of:e=[],changes:n}){return t(h,{children:e.slice(0,jt).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Tr(o)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:C(o),kind:o.kind})]}),t(ca,{...o,kind:"receiver",among:n})]},C(o)))})}function hc({of:e=[],changes:n}){return t(h,{children:e.slice(0,jt).map(({kind:o,namespace:s,name:a="",...i})=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Tr(i)})," ",o==="calendar"?r(`Calendar {name}
日历 {name}`,{name:C({namespace:s,name:a})}):o==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:C({namespace:s,name:a})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:s})]}),o==="calendar"&&t(ca,{kind:o,namespace:s,name:a,among:n})]},`${o} ${s}/${a}`))})}function gc({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,jt).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(O,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(Cr,{of:e})]})}function Sr({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(h,{children:[t(pc,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Tr(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]}),t(ca,{kind:"pool",name:s.name,among:e.changes})]},s.name)),t(fc,{of:e.receivers,changes:e.changes}),t(hc,{of:e.declared,changes:e.changes}),o.slice(0,jt).map(s=>t(Qu,{job:s,zone:n(s)},C(s.job))),t(Cr,{of:o}),!Jn(e)&&t(V,{children:r(`Nothing would change.
没有任何变更。`)})]})}function bc({answer:e}){return t("div",{class:"saved",role:"status",children:[t(T,{tone:"info",children:r(`Saved.
已保存。`)}),t(pc,{of:e.warnings}),t(fc,{of:e.receivers}),t(hc,{of:e.declared}),e.items.slice(0,jt).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(O,{state:Tr(n)})," ",t(_n,{id:C(n.job)}),n.shadow&&t(O,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},C(n.job))),t(Cr,{of:e.items})]})}function Zu({kind:e,edited:n,revision:o,planned:{plan:s}}){let a=s?.apply&&so(s.apply,e.name);return n&&a&&ar(a,n)?{...n,revision:o}:a&&{kind:e.name,namespace:a.namespace,name:a.name??"",revision:""}}function yc(e){let{edited:n,planned:o,blocked:s,conflict:a,overwritten:i,onReveal:l,saving:c,setSaving:m,onSaved:d}=e,{plan:u,error:f,current:g}=o,[b,y]=_(),v=Zu(e),w=()=>{!u||!v||(y(void 0),m(!0),I("PUT","/v1/jobs",{...u.apply,edits:[v]}).then(()=>d(v),ee=>y(oe(ee))).finally(()=>{m(!1),Oo()}))},L=JSON.stringify([u?.apply?.jobs,u?.apply?.receivers,u?.apply?.pools,u?.apply?.calendars]),[J,W]=_(""),ce=g&&u&&!Jn(u)&&b&&vn(b)&&L===J;de(()=>{ce&&v&&d(v)});let Te=n&&e.revision!==""&&v&&!ar(v,n),Be=u&&v?.revision===""&&!vl(u,v),pt=s||(Te?r(`The name cannot be changed here. To make a copy, paste this text on the Apply page.
不能在此更改名称。如需复制，请将此文本粘贴到“应用”页面。`):"")||(Be?r(`This name is already in use. Choose another name.
此名称已被使用，请换一个名称。`):"")||(u&&!v?r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`):""),Ye=Re(e.requires),Zt=t($o,{class:"primary save",off:!g||!u||!Jn(u)||pt!==""||!!a||c,denied:Ye,onClick:()=>{W(L),w()},children:r(`Save
保存`)}),Xt=pt?t(V,{children:pt}):f?l?t(_r,{error:f,onReveal:l}):t(ro,{of:f}):u&&t(Sr,{plan:u});return t(A,{title:r(`Planned changes
保存后的效果`),actions:[e.actions,Zt],children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!g&&!a,children:[wn.value&&t(T,{tone:"warn",children:wn.value}),Ye&&t(T,{tone:"info",children:Ye}),b&&(b.status!==409||!(a||Be))&&t(T,{tone:"bad",children:b.message}),t(mc,{...i}),a||Xt]})})}function Xu({kind:e,edited:n,asText:o,draft:s,newest:a}){let{file:i}=s.base,l=n?.namespace??ft(),c=Ct(Be=>ir(e.name,{name:i.name,text:Be},l),[e,i.name,l]),m=!o&&!s.form&&!s.parsed,d=sa(m?s.text:void 0,c),u=m&&d.of===s.text?d:{},f=s.parsed??(u.error?void 0:u.data),g=s.form??(f&&wr(e,f)),{finish:b,incomplete:y}=e.useResult(g??e.blank(),a.data),v=s.form&&b(s.form,f),w=f&&lt(v,b(wr(e,f),f))?void 0:v,L=Ct(Be=>lr(e.name,JSON.parse(Be),{name:i.name}),[e,i.name]),J=w&&JSON.stringify(w),W=sa(J,L),ce=J?{data:W.data??s.text,error:W.error}:{data:s.text},Te=!J||W.of===J&&!W.error;return{namespace:l,form:g,parsed:f,parseError:u.error,changed:w,text:ce,upToDate:Te,incomplete:w?y:""}}function Yu(e){let{kind:n,edited:o,asText:s,draft:a,setDraft:i,keep:l,newest:c}=e,{namespace:m,form:d,parsed:u,parseError:f,changed:g,text:b,upToDate:y,incomplete:v}=Xu(e),[w,L]=_(0),[J,W]=_({}),[ce,Te]=_(),[Be,pt]=_(!1),Ye=g!==void 0||a.text!==a.base.file.text;be(()=>l(Ye));let Zt=g?sr:a.base.file.name??"",Xt=o&&c.data&&[{...o,revision:c.data.revision}],{plan:ee,error:et,request:tt,answered:Ts}=yr({name:Zt,text:b.data??"",variables:"",edits:Xt},m),fn=y&&Ts===tt,Qn=fn&&!v?et?.diagnostics??[]:[],Dt=(Ee,dt={})=>{i(Ee),W(dt),L(Hd=>Hd+1)},hn=c.error?.status===404,So=(hn?"":c.data?.revision??a.base.revision)!==a.base.revision,Cs=async()=>{if(!c.data){Dt({...a,base:{...a.base,revision:""}});return}let{draft:Ee,...dt}=await uc(n,a,{changed:g,newest:c.data,asText:s});Dt(Ee,dt)},ie=(Ee,dt)=>{if(dt&&Ot.value>0){Ve(r(`Correct the marked fields.
请更正标出的字段。`));return}i({...a,parsed:u,form:{...d,...Ee}}),dt&&L(w+1)},gn=Ye&&t("button",{onClick:()=>Dt(),children:r(`Discard changes
放弃修改`)}),ci=t(yc,{kind:n,edited:o,revision:a.base.revision,requires:n.requires(d??{...n.blank(),namespace:m}),planned:{plan:ee,error:b.error??et,request:tt,current:fn},blocked:Ot.value>0?r(`Correct the marked fields.
请更正标出的字段。`):v,conflict:So&&t(cc,{deleted:hn,onReapply:Cs,onBusy:pt}),overwritten:J,actions:gn,onReveal:s?Ee=>Te({...Ee}):void 0,saving:Be,setSaving:pt,onSaved:Ee=>{i(),l(!1),Ve(r(`Saved.
已保存。`)),z(n.page(Ee))}});if(s)return t("div",{class:"columns workbench",children:[t(A,{title:r(`Job file
作业文件`),children:t("div",{class:"editing",inert:Be,children:t(X,{of:y?b:{error:b.error},children:Ee=>t(Ut,{label:r(`Job file
作业文件`),text:Ee,onChange:dt=>i({base:a.base,text:dt}),diagnostics:Qn,reveal:ce})})})}),ci]});let Wd=Ee=>Qn.filter(({line:dt})=>dt>0&&lc(b.data??"",dt)===Ee);return t("div",{class:"columns uneven edit-form",children:[t("div",{class:"stack",inert:Be,children:f?t(h,{children:[t(T,{tone:"info",children:r(`The form cannot show your text. The text is kept: correct it as HCL.
表单无法显示你的文本。文本仍然保留，请以 HCL 编辑并更正。`)}),t(ro,{of:f})]}):t(X,{of:{data:d},children:Ee=>n.fits?.(Ee)??!0?t(n.Fields,{spec:Ee,change:ie,problemsOf:Wd,stored:c.data}):t(T,{tone:"info",children:r(`This is too large for the form. Edit it as HCL.
内容太多，无法使用表单。请以 HCL 编辑。`)})})},`${a.base.revision} ${w}`),t("div",{class:"stack review",children:[ci,!n.hasSecrets&&t(A,{title:r(`Job file
作业文件`),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:b.data})})]})]})}function wc(e){let{kind:n,edited:o}=e,s=o?kl(o):null,a=o?.kind==="job"?C({namespace:"",...o}):void 0,i=S(s,{on:a?["job"]:["audit","pool"],job:a}),[l]=_(i.data),c=i.data===l?{error:i.error}:i,m=`edit ${s??n.name}`,[d,u]=_(()=>vr(m)),f=d??(!o||c.data?ra(n,c.data):void 0);return!f||o&&!c.data&&!c.error?t(X,{of:c,children:()=>null}):t(Yu,{...e,draft:f,setDraft:u,keep:b=>xr(m,b?d:void 0,n.hasSecrets),newest:c})}function ep(e){Ot.value!==0&&(e.preventDefault(),Ve(r(`Correct the marked fields.
请更正标出的字段。`)))}function Rr({kind:e}){let n=k(e.name),o=k("view")==="hcl",s=t("a",{class:"button",href:$({view:o?"":"hcl"}),onClick:ep,children:o?r(`Use the form
使用表单`):r(`Edit as HCL
以 HCL 编辑`)});return t(D,{title:e.title(G(n)),actions:s,fill:o,children:[e.name==="job"&&t(sc,{job:n,form:!o}),zt.value?t(wc,{kind:e,edited:n?wl(e.name,n):void 0,asText:o},[zt.value,e.name,n].join()):t(Le,{})]})}function tp(){let e=n=>k(n)!==""||k("new")===n;return k("receiver")?t(Rr,{kind:io}):e("pool")?t(Rr,{kind:Al}):e("calendar")?t(Rr,{kind:Pl}):t(Rr,{kind:rc})}p();H(["off","已关闭"]);var vc=(e,n,o=!1)=>R(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),kc=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(h,{children:[!e&&t(h,{children:[t(K,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(En,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?G(C(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>I("PUT",vc(e?.namespace??q(n,"namespace").trim(),e?.name??q(n,"name").trim()),{value:cr(q(n,"value"))})}]}),np=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Oe,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:G(C(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>I("DELETE",vc(e.namespace,e.name,n.has("force")))}]});function op(){let e=ge("/v1/secrets",{...ct(),name:k("name")},{on:["audit"]}),n=location.protocol==="https:",o=S(n?null:"/v1/secure").data,s=n||o?.dev,a=Re({to:"change secrets"});return t(D,{title:r(`Secrets
机密`),actions:s&&t(E,{action:kc()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(T,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(kt,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(Dn,{id:C(i)})},{title:r(`Last set
上次设置`),width:_e,cell:i=>t(P,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(M,{text:Fe(i.set_by)})},vt(i=>[...s?[kc(i)]:[],np(i)])],keyOf:C,empty:k("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}p();p();H(["isolated","隔离"]);var xc="abcdefghijklmnopqrstuvwxyz234567",rp=52;async function sp(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(rp)),i=>xc[i%xc.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:en(e,"name"),role:q(e,"role"),isolated:e.has("isolated"),namespaces:St(e,"namespaces"),as:St(e,"as"),jobs:St(e,"jobs").map(Se),groups:St(e,"groups"),expires_in:Tn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await I("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function ap(){let[e,n]=_("viewer"),[o,s]=_(!1);return t(h,{children:[t(K,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(ae,{name:"role",label:r(`Role
角色`),options:["viewer","runner","operator","admin"].map(a=>[a,j(a)]),onChange:a=>n(a.currentTarget.value)}),e==="runner"&&t(K,{name:"jobs",label:r(`Jobs
作业`),placeholder:"web/restart",required:!0,hint:r(`Separated by commas.
用逗号分隔。`)}),e!=="admin"&&e!=="runner"&&t(Oe,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(K,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(K,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(K,{name:"groups",label:r(`Groups
分组`),hint:r(`Separated by commas. An approval can name a group as its approver.
用逗号分隔。审批可以指定用户组作为审批人。`)}),t(K,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var Tc=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(ap,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>sp(n).then(e)}]});H(["expired","已过期"],["worker","工作节点"]);var ip=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(h,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),nt.value?.kind==="token"&&nt.value.name===e&&t(T,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>I("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),lp=e=>e.revoked_at?"revoked":e.expires_at&&F(e.expires_at)<=ke()?"expired":"valid",cp=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[j(e),n&&r(`isolated
隔离`),o&&G(C(o)),s?.map(c=>G(C(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),mp=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(Dn,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:lp(e)})},{title:r(`Rights
权限`),cell:e=>t(M,{text:cp(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(P,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(P,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(M,{text:Fe(e.created_by)})},{...vt(e=>e.revoked_at?[]:[ip(e)]),width:100}];function dp({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ve(r(`Copied.
已复制。`)),()=>Ve(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(T,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function up(){let e=ge("/v1/tokens",{name:k("name")},{on:["audit"]}),n=S("/v1/secure").data,[o,s]=_(),a=isSecureContext&&n?.pin;return t(D,{title:r(`Tokens
令牌`),actions:a&&!o&&t(E,{action:Tc(s)}),children:[n&&!n.secured&&t(T,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(T,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(dp,{token:o,onHide:()=>s(void 0)}),k("name")&&t(he,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Tokens
令牌`),list:e,columns:mp(),keyOf:({id:i})=>i,empty:k("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function pp(){return nt.value?Re({to:"administer"})?t(D,{title:r(`Tokens
令牌`),children:t(T,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(up,{}):t(Le,{})}p();p();function Kt({of:e,requires:n,label:o=r(`Edit
编辑`),plain:s}){return Re(n)?null:t("a",{class:"button",href:R("/ui/edit",e),children:[!s&&t(se,{name:e.new?"plus":"edit"}),o]})}var Pr=({spec:{namespace:e="default",name:n}})=>C({namespace:e,name:n});function fp(e){let{namespace:n,name:o}=e.spec,s=(l="")=>R(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=G(Pr(e)),i=async()=>{let{delivered:l,error:c=""}=await I("POST",s("/test"));if(!l)throw new fe(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:io.requires(e.spec),perform:()=>I("DELETE",s())}]}]}var hp=e=>t(Kt,{of:{receiver:Pr(e)},requires:io.requires(e.spec),plain:!0}),gp=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",bp=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(Dn,{id:Pr(e)})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:gp(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(M,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>N(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(P,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>N(e)},{...vt(fp,hp),width:210}],yp=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(P,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(rt,{id:C(e)}):t(M,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(M,{text:j(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(M,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(M,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(P,{at:e.status==="pending"?e.next_at:null})}];function wp(){let e={on:["notification","audit"]},n=ge("/v1/receivers",{...ct(),name:k("name")},e),o=ge("/v1/notifications",ct(),e,"notifications");return t(D,{title:r(`Receivers
接收方`),actions:t(E,{primary:!0,action:ur()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(kt,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Receivers
接收方`),list:n,columns:bp(),keyOf:Pr,empty:k("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(A,{title:r(`Undelivered notifications
未送达的通知`),children:t(Me,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:yp(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}p();H(["expired","已过期"]);function kp(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!Re({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=_("job");return t(h,{children:[t(ae,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(K,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(En,{})]})}var vp=e=>({namespace:q(e,"namespace").trim(),job:q(e,"job").trim(),labels:St(e,"labels"),node:q(e,"node").trim()}),xp=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...tl("",{to:"operate"},vp,t(kp,{}))}),Tp=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(M,{text:el(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(O,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(P,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(M,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>N(e)},{...vt(e=>e.ended?[]:[nl(e)]),width:150}];function Cp(){let e=k("ended")!=="",n=ge("/v1/silences",{...ct(),ended:e,id:k("id")},{on:["audit","notification"],every:1e4});return t(D,{title:r(`Silences
静音`),actions:t(E,{action:xp()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(kt,{children:[t(Oe,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>z(tn({ended:e?null:1}))}),t(De,{name:"id",label:"ID"})]}),t(Me,{label:r(`Silences
静音`),list:n,columns:Tp(),keyOf:({id:o})=>o,empty:k("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}p();p();p();async function Ar(e){if(e.size>16777216)throw new fe(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=ac(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new fe(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}H(["off","已关闭"]);var Sp={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Rp=e=>e==="crontab"||e==="systemd",Cc="*";async function Pp(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(f=>[f,q(e,f).trim()])),l=q(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===Cc?{anywhere:!0}:{node:a},{parts:d,notes:u}=await I("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new fe(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function Ap(){let[e,n]=_(""),o=S(R("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=_(!1);return o?.next_page_token&&!a&&i(!0),t(h,{children:[a&&t(K,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ae,{name:"node",label:r(`Node
节点`),options:[...s,[Cc,r(`Any node
任意节点`)]]},s.join())]})}function Lp({format:e}){return t(h,{children:[Rp(e)&&t(Ap,{}),t(K,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(K,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(K,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(h,{children:[t(ae,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ae,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function _c({onImported:e,onClose:n}){let[o,s]=_("crontab"),[a,i]=_([]),[l,c]=_(!1),[m,d]=_({}),u=te(null),f=v=>d({error:oe(v).message}),g=v=>{d({}),Promise.all(Array.from(v??[],async w=>({name:w.name,text:await Ar(w)}))).then(w=>i(L=>[...L.filter(({name:J})=>!w.some(W=>W.name===J)),...w]),f)},b=v=>{v.dataTransfer?.types.includes("Files")&&(v.preventDefault(),v.type==="drop"&&g(v.dataTransfer.files))},y=v=>{v.preventDefault(),d({busy:!0}),Pp(new FormData(v.currentTarget),a).then(e).then(n,f)};return t(No,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:y,onDragOver:b,onDrop:b,children:[t("div",{class:"options",children:[t(ae,{name:"format",label:r(`Format
格式`),options:Object.entries(Sp),value:o,onChange:v=>s(v.currentTarget.value)}),t(Lp,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:v=>c(v.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:v})=>t("span",{class:"tag",children:v},v)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(T,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:v})=>{g(v.files),v.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}var Op=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,Sc={name:"jobs.hcl",text:Op,variables:""},Rc="apply";function Np({namespace:e}){let[n,o]=_(()=>({...vr(Rc)})),[s,a]=_({}),[i,l]=_(),[c,m]=_(),[d,u]=_(!1),f=te(null),g={...Sc,...n},{plan:b,error:y,request:v,answered:w}=yr(g,e),L=w===v,J=s.saved?.request===v?s.saved.answer:void 0;be(()=>xr(Rc,J||Object.keys(n).length===0?void 0:n),[n,J]);let W=ee=>{o(et=>({...et,...ee})),a(et=>({...et,saved:void 0})),l(void 0)},ce=ee=>a({error:oe(ee).message}),Te=Re({to:"apply"}),Be=L&&b!==void 0&&Jn(b)&&!s.busy&&!J,pt=async()=>{b&&(a({busy:!0}),a({saved:{request:v,answer:await I("PUT","/v1/jobs",b.apply)}}),Oo())},Ye=ee=>{let et=ee.files?.[0];et&&Ar(et).then(tt=>W({name:et.name,text:tt,notes:void 0}),tt=>l(oe(tt).message)),ee.value=""},Zt=t(h,{children:[g.text!==Sc.text&&!J&&t("button",{onClick:()=>o({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>f.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":Te!=="",title:Te||void 0,onClick:()=>u(!Te),children:r(`Import
导入`)}),d&&t(_c,{onImported:W,onClose:()=>u(!1)}),t("input",{type:"file",hidden:!0,ref:f,onChange:ee=>Ye(ee.currentTarget)})]}),Xt=t(h,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:ee=>W({shadow:ee.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t($o,{class:"primary save",off:!Be,denied:Te,onClick:()=>{pt().catch(ce)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(A,{title:g.name,actions:Zt,children:[t(Ut,{label:r(`Job file
作业文件`),text:g.text,onChange:ee=>W({text:ee}),diagnostics:L?y?.diagnostics.filter(({file:ee})=>ee===g.name):void 0,reveal:c}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:k("ns"),placeholder:e,onInput:ee=>Ae({ns:ee.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:ee=>W({variables:ee.currentTarget.value})})]})]})]}),t(A,{title:r(`Planned changes
保存后的效果`),actions:Xt,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!L,children:[wn.value&&t(T,{tone:"warn",children:wn.value}),s.error&&t(T,{tone:"bad",children:s.error}),i&&t(T,{tone:"bad",children:i}),J&&t(bc,{answer:J}),Te&&t(T,{tone:"info",children:Te}),y&&!Te&&t(_r,{error:y,onReveal:ee=>m({...ee})}),n.notes&&t(gc,{of:n.notes}),b&&!J&&t(Sr,{plan:b})]})})]})}function jp(){return t(D,{title:r(`Apply
应用`),fill:!0,children:zt.value?t(Np,{namespace:k("ns").trim()||ft()},zt.value):t(Le,{})})}p();p();var Pc=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function Ac(e,n){if(!`${ma.applied} ${ma.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function Lc({command:e,subject:n=""}){let o=[],s=n;for(let i=Pc.exec(s);i;i=Pc.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var ma={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function Oc({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(ma).find(([,o])=>o.split(" ").includes(e))?.[0]??e}p();function $p({kind:e,name:n}){let{namespace:o,name:s}=Se(n);return{node:Zn(n),worker:Zn(n),pool:It(n),calendar:Mt(n),receiver:R("/ui/receivers",{ns:o,name:s}),secret:R("/ui/secrets",{ns:o,name:s}),token:Re({to:"administer"})?void 0:R("/ui/tokens",{name:n}),silence:R("/ui/silences",{id:n,ended:1}),"executor app":R("/ui/executors",{ns:o,app:s})}[e]}function Fp({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(rt,{id:C(Se(o))});if(n==="run")return t(Y,{id:o});let s=$p(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t($e,{id:o})})}function Ep(e){return{job:r(`Job
作业`),run:r(`Run
运行`),node:r(`Node
节点`),worker:r(`Node
节点`),pool:r(`Pool
资源池`),calendar:r(`Calendar
日历`),receiver:r(`Receiver
接收方`),secret:r(`Secret
机密`),token:r(`Token
令牌`),silence:r(`Silence
静音`),"executor app":r(`App
应用`)}[e]??e}function Nc({row:e}){let{objects:n,rest:o}=Lc(e);return n.length===0?t(M,{text:o}):t("span",{class:"audited",title:yt(e.subject??""),children:[n.map((s,a)=>t(h,{children:[t("small",{children:Ep(s.kind)}),t(Fp,{object:s})]},a)),o&&t("span",{class:"details",children:yt(o)})]})}function da({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&j(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??j(n)} · ${a}`,children:[e??j(n)," ",t("small",{children:a})]})}var Dp=()=>[{title:r(`Time
时间`),width:Pn(),cell:e=>t(P,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:j(Oc(e))})},{title:r(`Subject
对象`),ownLine:!0,cell:e=>t(Nc,{row:e})},{title:r(`By
操作者`),share:18,ownLine:!0,cell:e=>t(da,{of:e})}];function Ip(){let e={subject:k("subject").trim(),principal:k("principal").trim()},n=ge("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>Ac(s,e.subject));return t(D,{title:r(`Audit
审计`),fill:!0,children:[t(he,{children:[t(Rt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(Rt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(In,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:Dp(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}p();p();var Mp=.85;function Xe({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Mp?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${N(e)} / ${N(n)}`]})}function mo(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var ua=(e=0)=>`${Math.round(e*100)}%`,Jp=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Bp({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(O,{state:o,children:[s,j(o),a].filter(Boolean).join(" · ")})},n))})}var qp=()=>[{title:r(`Time
时间`),width:_e,cell:({at:e})=>t(P,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>ua(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:r(`Steps
步骤`),cell:Bp}];function zp({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(T,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function Wp({settings:e}){let n=S("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(re,{rows:[[r(`Provider
提供方`),e.provider?j(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Xe,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(Jp).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&ua(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&ua(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&At(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&At(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&At(e.down_cooldown)]]})})}function Hp(){let e=S("/v1/autoscale",{on:["node","audit"],every:5e3});return t(D,{title:r(`Autoscaling
自动伸缩`),children:t(X,{of:e,children:({settings:n,events:o})=>t(h,{children:[t(zp,{events:o}),t(ve,{of:e.data}),t(Wp,{settings:n}),t(A,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(B,{label:r(`Decisions
决策`),columns:qp(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(V,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}p();H(["off","已关闭"]);var pa=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Vp=["UTC",...Intl.supportedValuesOf("timeZone")];function Up({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(O,{state:"late",children:j(e)}),n]})}var Kp=e=>[{title:r(`Due
计划时间`),width:_e,cell:({time:n})=>t(P,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(Cn,{at:n})},{title:r(`Daylight saving
夏令时`),cell:Up}];function Lr({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:k(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Ae({[e]:a.currentTarget.value})})]})}function Gp(){let e=k("expr").trim()||pa[0],n=k("tz").trim()||"UTC",{namespace:o,name:s}=Se(k("job").trim()),a=R("/v1/cron",{expr:e,tz:n,namespace:o,job:s,after:k("after").trim(),lang:ue.value}),i=S(a,{every:1e4});return t(D,{title:r(`Cron
Cron`),zone:Z(void 0,n),children:[t("div",{class:"card padded cron",children:[t(Lr,{name:"expr",label:r(`Expression
表达式`),placeholder:pa[0]??""}),t(Lr,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(Lr,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),/(?<![a-z])h(?![a-z])|~/i.test(e??"")&&t(Lr,{name:"job",label:r(`Job, whose name decides H and ~
作业（其名称决定 H 和 ~ 的取值）`),placeholder:"default/backup"}),t("datalist",{id:"zones",children:Vp.map(l=>t("option",{value:l},l))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),pa.map(l=>t("a",{class:"tag mono",href:$({expr:l}),children:l},l))]})]}),t(X,{of:i,children:({words:l,timezone:c,times:m})=>t(A,{title:l,class:"cron-times",children:t(B,{label:r(`Due times
计划时间`),columns:Kp(c),rows:m,keyOf:({time:d})=>d,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}p();p();function Or({name:e,path:n,requires:o,after:s}){let a={verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`This cannot be undone. It is refused while a job uses it.
此操作无法撤销。仍有作业使用它时，无法删除。`)}),targets:[{name:e,requires:o,perform:()=>I("DELETE",n)}],onDone:()=>z(s)};return t(E,{action:a})}var Nr=({of:e,text:n})=>e.error?.status===404?t(T,{tone:"info",children:n}):t(le,{of:e}),jr=({file:e})=>t(A,{title:r(`Definition
定义`),class:"source",children:t(Ut,{label:r(`Definition
定义`),text:e.text??""})}),fa=50,Qp=()=>[{title:r(`Job
作业`),cell:e=>t(_n,{id:C(e)})},{title:r(`State
状态`),width:150,cell:e=>t(Vo,{job:e})},{title:r(`Next
下次触发`),width:_e,show:"minor",cell:e=>t(P,{at:e.next,job:C(e)})}];function $r({ns:e,...n}){let o=R("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:fa}),s=S(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(h,{children:[a>fa&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:fa})}),t("a",{href:R("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(A,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(le,{of:s}),t(B,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:Qp(),rows:s.data?.items??(s.error&&[]),keyOf:C,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var Zp=e=>t("a",{class:"name",href:Mt(e),title:e,children:t($e,{id:e})}),Xp=()=>[{title:r(`Name
名称`),text:e=>G(C(e)),cell:e=>Zp(C(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(M,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>N(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>N(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(M,{text:e})}];function Yp(){let e=ge("/v1/calendars",ct(),{on:["audit"]});return t(D,{title:r(`Calendars
日历`),actions:t(Kt,{of:{new:"calendar"},requires:{to:"apply"},label:r(`New calendar
新建日历`)}),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(kt,{}),t(Me,{label:r(`Calendars
日历`),list:e,columns:Xp(),keyOf:C,empty:r(`There are no calendars.
还没有日历。`)})]})}function ef({id:e}){let n=S(Ss(e),{on:["audit"]}),{namespace:o,name:s}=Se(e),{calendar:a,file:i}=n.data??{},l={to:"apply",namespace:o},c=i&&t(h,{children:[t(Kt,{of:{calendar:e},requires:l}),t(Or,{name:G(e),path:Ss(e),requires:l,after:"/ui/calendars"})]});return t(D,{title:r(`Calendar {name}
日历 {name}`,{name:G(e)}),actions:c,children:[t(Nr,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(T,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(jr,{file:i}),i?t($r,{ns:o,calendar:s}):!n.error&&t(Le,{})]})}p();var ha={to:"administer"},tf=({name:e,jobs:n})=>n>0&&!nt.value?.isolated?t("a",{href:R("/ui/jobs",{pool:e}),children:N(n)}):N(n),nf=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:It(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Xe,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>N(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:tf}];function of(){let e=S("/v1/pools?per_page=1000",{on:["pool"]});return t(D,{title:r(`Pools
资源池`),actions:t(Kt,{of:{new:"pool"},requires:ha,label:r(`New pool
新建资源池`)}),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(le,{of:e}),t(B,{main:!0,label:r(`Pools
资源池`),columns:nf(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools.
还没有资源池。`)})]})}function rf({name:e}){let n=S(_s(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(h,{children:[t(Kt,{of:{pool:e},requires:ha}),t(Or,{name:e,path:_s(e),requires:ha,after:"/ui/pools"})]});return t(D,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(Nr,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(re,{rows:[[r(`In use
已使用`),t(Xe,{used:o.used,limit:o.limit})]]}),s&&t(jr,{file:s}),o?t($r,{pool:e}):!n.error&&t(Le,{})]})}p();p();var jc={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function $c({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(jc,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${jc[e]??""}${i?`：${n}`:""}`}H(["leader","主节点"]);function sf({from:e,until:n,restarted:o}){let s=ne(F(n)-F(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:F(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var ga=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function af(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?ue.value==="zh"?$c(e):`${j(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function lf(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=ga.find(([,g])=>g.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),f=[af(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:F(o),kind:d,state:s,subject:a,detail:f,original:d==="problem"?e.text:void 0,job:i&&l?C({namespace:i,job:l}):void 0}}var cf=()=>[{title:r(`Time
时间`),width:_e,cell:({at:e,job:n})=>t(P,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>j(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(O,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(rt,{id:n}):e?t(Bt,{names:[e]}):t(Ce,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(M,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Y,{id:e})}],mf="draining,maintenance,standby,faulty";function df(){let e=ga.find(([u])=>u===k("kind"))?.[1],n=S(R("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=S("/v1/outages",{on:["leader"],every:1e4}),s=S("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=S(`/v1/nodes?role=worker&state=${mf}&per_page=1000`,{on:["node"]}),i=S("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,f)=>F(f?.incomplete?.complete_from)-F(u?.incomplete?.complete_from)),m=[...n.data?.items.map(lf)??[],...bi.value,...o.data?.items.map(sf)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>wi(u.set_status,u)).map(u=>yi(u,u.set_status)),...i.data?.items.map(u=>ki(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!k("kind")||u===k("kind")).sort((u,f)=>f.at-u.at);return t(D,{title:r(`Events
事件`),fill:!0,children:[t(he,{children:[t(Ue,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...ga.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(le,{of:l.find(({error:u})=>u)??{}}),t(ve,{of:c}),t(B,{main:!0,label:r(`Events
事件`),columns:cf(),rows:l.every(({data:u,error:f})=>u??f)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}p();p();function Fc({name:e,label:n}){let o=Z(),s=ot(k(e),ke()),a=({currentTarget:{value:l}})=>{let c=ot(`${l}Z`,0);c&&Ae({...Ji,[e]:ht(Ci(c,o))})},i=s?ze(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${yn.value}`)}var Ec=["-1h","-12h","-24h","-7d","-30d"];function Bn({usual:e=""}){let n=k("from")||e,o=k("to")!==""||n!==""&&!Ec.includes(n),s=a=>{let i=ot(n,ke())||ot("-24h",ke()),l=c=>ht(Math.ceil(c/6e4)*6e4);z(tn(a==="custom"?{from:l(i),to:l(ke())}:{from:a,to:null}))};return t(h,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),Ec.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:ne(je(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(Fc,{name:"from",label:r(`From
从`)}),"–",t(Fc,{name:"to",label:r(`To
到`)})]})]})}var Dc="-24h",ba=3,Ic=50;function ya({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:k("ns"),job:k("job"),q:k("q"),label:_t("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:R("/ui/runs",a),children:o})}var Mc=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),uf=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(O,{state:"failing"}):t(O,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(ya,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:N(a)})}];function pf({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=k("open")===o,l=s.filter(({failing:m})=>m).map(ol),c=l.length>1&&t(E,{action:{...Ko(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(A,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(rl,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(ya,{report:e,filter:{failure_group:o},children:Mc(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(P,{at:n.first_at})," – ",t(P,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(sl,{jobs:i?s:s.slice(0,ba),more:uf(e,n)}),s.length>ba&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>z($({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-ba})})})]})}function ff({report:e}){let n=Pe("groups")||Ic;return t(h,{children:[t(ve,{of:e}),e.truncated&&t(T,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(V,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(pf,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>z($({groups:n+Ic})),children:r(`Show more causes
显示更多原因`)})]})}function hf(){let e=R("/v1/failures",{...Ke(),from:k("from")||Dc,to:k("to")}),n=S(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(ya,{report:o,children:Mc(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(D,{title:r(`Failures
失败`),aside:s,children:[t(he,{children:[t(bt,{}),t(Bn,{usual:Dc})]}),t(X,{of:n,children:a=>t(ff,{report:a})})]})}p();p();function Jc(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function Bc({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),Jc(o,a=>Mt(C({namespace:e,name:a})))],[r(`Pools
资源池`),Jc(s,It)]]}p();p();p();var Wc=Ud(zc(),1);var bf=/[\x00-\x08\x0a-\x1f]/g,Fr=e=>e.replace(bf,n=>String.fromCharCode(9216+n.charCodeAt(0))),yf=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Qt({text:e}){return e.includes("\x1B[")?t(h,{children:Wc.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":yf(o),class:s.includes("bold")?"bold":void 0,children:Fr(n)},a))}):t(h,{children:Fr(e)})}p();p();p();var wf=/[^\r]{1,1000}/gu;function Hc(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function kf(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(wf)??[""]).forEach((f,g)=>n.push({stream:a,offset:i,piece:g,time:m,text:f}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function vf(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Er=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of Hc(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Vc(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(Hc),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Vc([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:vf(kf(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function Vc(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var xf=32768,ka=65536,Tf=8192,Cf=4*ka,uo=({run:e,...n},o={})=>pe(e,"/logs",{...n,...o}),Dr=class{constructor(n){this.ref=n}ref;buffer=new Er;missing="";tailOnly=!1;async read(n){let o=await Po(uo(this.ref,{format:"lines",limit:ka,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:xf}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-Tf,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Cf)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-ka);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var _f=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),Ir=({text:e,regexp:n})=>n?e:_f(e);function Mr({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function Jr(e,n,o,s,a){let i=async(u={})=>{let f=await Po(uo(e,{...n,...u}),{signal:s});return{...await f.json(),missing:f.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:f})=>[u,f])),d=({stream:u,next:f,size:g})=>u!=="both"&&f<Math.min(m.get(u)??0,g);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:f})=>[`${u}_offset`,f]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function Uc(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function Br({line:e,pattern:n}){let[o,s,a]=Uc(e,n);return t("bdi",{children:[t(Qt,{text:o}),s&&t("mark",{children:t(Qt,{text:s})}),t(Qt,{text:a})]})}p();var va=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function Kc(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var qr=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,Gc=(e,n)=>e.findLastIndex(o=>qr(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function Qc(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>qr(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}p();var qn=20,po=1e4,zr=5e3,Rf=20,Pf=500,Wr=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",oe(n).message)}}async listRuns(){let{namespace:n,name:o}=Se(this.request.job),{runs:s}=this.request,a=F(this.request.since),i=[],l;do{let c=R("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+qn,Pf),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await Rs(c,this.abort.signal),f=m.filter(b=>b.started_at&&(!b.ended_at||F(b.ended_at)>=a));i.push(...f.map(({id:b,started_at:y})=>({id:b,started_at:y})));let g=m.at(-1);l=g?.archived&&F(g.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&F(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=pe(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await Rs(i,s.signal).catch(c=>{if(oe(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await Jr({run:n.id,task:s,shard:a,attempt:i},this.query,zr+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:oe(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<Rf&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=zr-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};p();H(["off","已关闭"]);var Xc=["-1h","-24h","-7d","-30d"],Zc=["grep","regexp","ignore_case","task","stream","since","runs"];function xa({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,k(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===k(e),children:a(i)},i))]})}var Af=e=>Xc.includes(e)?r(`Last {duration}
最近{duration}`,{duration:ne(je(e))}):e;function Yc({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(Zc.map(c=>[c,i.get(c)??""]));Zc.every(c=>l[c]===k(c))?n():z($(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:k("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:k("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:k("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(xa,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(xa,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(xa,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:Xc,textOf:Af}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:qn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:po,defaultValue:k("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var Lf=200;function Of(e){let n=Math.min(Pe("runs"),po)||(k("since")?po:qn),o=Ir({text:k("grep"),regexp:k("regexp")==="true"}),[s,a,i]=[k("task"),k("stream"),k("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:k("ignore_case")==="true"}}var Hr;function Nf(e){let n=JSON.parse(e);if(!n.grep)return;if(Hr?.key===e&&Hr.visit!==yn.peek())return Hr.search;let o=ot(n.since??"",ke()),s=new Wr({...n,since:o?ht(o):n.since});return s.run(),s}function jf(e,n){let[o,s]=_(),[,a]=_(0);return de(()=>{let i=Nf(e),l=yn.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},Lf);return()=>{clearInterval(c),i.stop(),Hr={key:e,visit:l,search:i}}},[e,n]),o}var Vr=({run:e,task:n,shard:o,attempt:s},a)=>we(e.id,{task:n,shard:o,attempt:s,line:a});function $f({request:e,result:{hits:n,state:o}}){let s=ye(()=>Mr(e),[e]),a=[{title:r(`Time
时间`),width:_e,cell:({source:c,line:m})=>t(P,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:js(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(an,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:Vr(c,va(m)),children:m.text.trim()?t(Br,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${Vr(c)} ${va(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(B,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function Ff({result:{gaps:e,gapCount:n}}){return t(T,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:Vr(o),children:`${js(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},Vr(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function Ef({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(h,{children:[o==="failed"&&t(T,{tone:"bad",children:n.error}),o==="stopped"&&t(T,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(T,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:zr})}),n.gapCount>0&&t(Ff,{result:n}),s>0&&t(T,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(T,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(ve,{of:n}),a&&t(T,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(Y,{id:a})]})]})}function Df({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(h,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(A,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(Ef,{request:e,result:n}),(c!=="failed"||s.length>0)&&t($f,{request:e,result:n})]})}function em({id:e,job:n}){let[o,s]=_(0),a=jf(JSON.stringify(Of(e)),o);return t(h,{children:[t(Yc,{job:n,onRepeat:()=>s(o+1)},yn.value),a?t(Df,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(V,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:qn})})]})}p();p();var Ur=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"];function If({job:e}){let n=C(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[G(n),": ",t(P,{at:e.first,job:n})," – ",t(P,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",yt(e.note??"",n)]})}function Mf({time:e}){let n=C(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(O,{state:e.state})," ",G(n)," ",t(P,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",yt(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`)]})}async function nm(e,n){let o=await e({dry_run:!0}),s=o.questions?.filter(m=>!!m)??[],a={jobs:o.jobs,times:o.times??[],questions:[...s],others:[]},i=[],l=o.jobs;for(let m of s){let d=Zo(m,n);if(!d)continue;let u=f=>C(f)!==C(m);try{if(d.run_id){let w=await Lt(d.run_id,tr({update:!0},d),n);a.questions.push(...w.questions),a.times=a.times.filter(L=>L.run_id!==d.run_id),a.others.push(t("p",{children:[r(`This run is retried:
将重试此运行：`)," ",t(Y,{id:d.run_id})]}),w.effect),i.push(()=>w.start().then(()=>1));continue}let{latest:f,...g}=tr({},d),b=w=>e({...m.range,again:f,dry_run:w},g,{namespace:m.namespace,job:m.name}),{jobs:y,times:v=[]}=await b(!0);a.jobs=[...y,...a.jobs.filter(u)],a.times=[...v,...a.times.filter(u)],l=l.filter(u),i.push(async()=>(await b(!1)).queued)}catch(f){a.others.push(eo(f)),i.unshift(()=>Promise.reject(oe(f)))}}return l.some(({queued:m})=>m>0)&&i.push(async()=>(await e({})).queued),{...a,start:async()=>{let m=0;for(let d of i)m+=await d();if(m>0)return m;throw a.questions.length>0?new ln:new fe(a.jobs[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}}}function fo({of:e}){let n=e.flatMap(a=>a.jobs),o=e.flatMap(a=>a.times).sort((a,i)=>+!a.left_out-+!i.left_out),s=a=>n.reduce((i,l)=>i+(l[a]??0),0);return t(h,{children:[t(Xo,{of:e.flatMap(a=>a.questions)}),t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:s("queued")})})," ",s("left_out")>0&&r(`Times that are left out: {n}.
略过的时间：{n} 个。`,{n:s("left_out")})," ",s("covered")>0&&r(`Times whose work a later run has done: {n}.
工作已由之后的运行完成的时间：{n} 个。`,{n:s("covered")})]}),e.flatMap(a=>a.others),n.slice(0,Qe).map((a,i)=>t(If,{job:a},i)),n.length>Qe&&r(`and {n} more
另有 {n} 项`,{n:n.length-Qe}),n[0]?.part&&t(Nn,{plan:n[0].part}),o.slice(0,Qe).map((a,i)=>t(Mf,{time:a},i)),o.length>Qe&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:Qe})]})}var om=(e,n)=>nm((o,s,a)=>I("POST",R("/v1/heal",{...e,...o,...a}),s),n);function Ta(e,n,o,s){let a={...sm(n,Z(e)),...o};return nm((i,l)=>I("POST",Q(e,"/backfill",{...a,...i}),{...s,...l}),n)}var ho=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e}),rm=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),go=e=>e.schedules.length>0||!!e.after,Kr=({zone:e,period:n})=>t(h,{children:[t("div",{class:"columns",children:[t(Ls,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(Ls,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(K,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),sm=(e,n)=>({from:Os(e,"from",n),to:Os(e,"to",n),parallel:q(e,"parallel")});function am(e){let n=C(e),o=Z(n),s=e.spec?.params??[],a=l=>{let c=q(l,"times");return Ta(n,l,{again:c==="again",failed:c==="failed"},{params:Do(l)})},i=async l=>(await a(l)).start();return{verb:r(`Backfill
回填`),effect:ho,icon:"play",body:t(h,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Kr,{zone:o}),t(ae,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Eo,{params:s}),t(ut,{dryRun:async l=>t(fo,{of:[await a(l)]})})]}),targets:go(e)?[{name:G(n),requires:Jt(n),perform:i}]:[]}}var im=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:G(e),requires:Jt(e),perform:async()=>(await I("DELETE",Q(e,"/backfill"))).times}]});function Gr(e,n,o,s){let a=e.namespace==="*",i=l=>{let c=en(l,"namespace")??e.namespace,m=q(l,"reason"),d=m==="undone"?{undone:!0}:{reason:m};return om({...e,...sm(l,o),...d,namespace:c},l)};return{verb:r(`Make up times
补跑`),effect:ho,icon:"play",body:t(h,{children:[t(rm,{}),a&&t(K,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Ao("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(Kr,{zone:o,period:s}),t(ae,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...Ur.map(l=>[l,`${j("skipped")}: ${Jo(l)}`])]}),t(ut,{dryRun:async l=>t(fo,{of:[await i(l)]})})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:async l=>(await i(l)).start()}]}}var lm=({undone:e})=>e==="failed"||e==="cancelled";function tm(e,n){let{namespace:o,job:s,reason:a,scheduled_at:i,until:l}=e,c=ht(F(l??i)+1);return om({namespace:o,job:s,from:i,to:c,...lm(e)?{undone:!0}:{reason:a}},n)}function bo(e){let n=i=>(i.count??1)-(i.healed??0),o=e.filter(i=>lm(i)||i.outcome==="skipped"&&i.undone!=="queued"&&n(i)>0),s=new Ln(o),a=async i=>t(fo,{of:await Promise.all(s.first().map(l=>tm(l,i)))});return{verb:r(`Make up times
补跑`),effect:ho,icon:"play",body:t(h,{children:[t(rm,{}),o.length>Qe&&t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((i,l)=>i+Math.max(n(l),1),0)})}),t(ut,{dryRun:a}),t(Yo,{rows:o.length})]}),targets:o.map(i=>({name:`${G(C(i))} ${Pt(F(i.scheduled_at),Z(C(i)))}`,requires:Jt(C(i)),perform:l=>s.settle(i,tm(i,l).then(({start:c})=>c()))}))}}function cm({id:e,job:n}){let{namespace:o,name:s}=Se(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ge(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(h,{children:[t(E,{action:am(n)}),go(n)&&t(E,{action:Gr({namespace:o,job:s},G(e),Z(e))}),l&&t(E,{action:im(e)})]});return t(A,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Me,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:_e,cell:m=>t(P,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(O,{state:m.queued?"queued":m.covered?"covered":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(Y,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>j(m.trigger)},{title:r(`Details
详情`),cell:m=>t(M,{text:m.covered?r(`A later run has done its work.
之后的运行已完成它的工作。`):m.blocked??Fe(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}p();p();var Jf=e=>e.split(zi).map((n,o)=>o%2?t(Y,{id:n},o):n),Bf=/(?<=: |：|^ +)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function mm({text:e,job:n}){return t(h,{children:e.split(Bf).map((o,s)=>s%2?t("code",{children:o},s):Jf(yt(o,n)))})}function zn({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${zo(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(Qt,{text:l}):t(mm,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(mm,{text:i.text,job:n})})]},s)})})}p();var Qr=(e,n)=>`${e}@${n??""}`;function Ca({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(O,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(O,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(O,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(O,{state:"partial",children:`${j("healed")} ×${N(n)}`}):a==="succeeded"||n>0?t(O,{state:"healed"}):null}function qf({fire:e}){let n=C(e),o={from:e.scheduled_at,to:ht(F(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=S(Q(n,"/times",o));return t(X,{of:s,children:({times:a,count:i})=>t(h,{children:[t(B,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(P,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function zf({job:e,at:n}){let o={on:["fire","run"],job:e},s=S(Q(e,"/why",{at:n,lang:ue.value}),o),i=S(Q(e,"/fires",{from:n,to:ht(F(n)+1),per_page:10}),o).data?.items.find(l=>F(l.scheduled_at)===F(n));return t(h,{children:[t(re,{rows:[[r(`Job
作业`),t(rt,{id:e})],[r(`Due
计划时间`),t(P,{at:n,job:e})],[r(`Until
至`),i?.until&&t(P,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(Y,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(Y,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(P,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(Y,{id:i.healed_by}),t(Ca,{fire:i})]})]]}),t(X,{of:s,children:l=>t(zn,{why:l,job:e})}),i?.until&&t(qf,{fire:i}),t("div",{class:"actions",children:i&&t(E,{primary:!0,action:bo([i])})})]})}function Zr(){let[e,n]=k("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!ot(n,0)?null:t(No,{title:r(`A due time of {job}
{job} 的一次计划`,{job:G(e)}),wide:!0,onClose:()=>z($({open:null})),children:t(zf,{job:e,at:n},k("open"))})}var dm=26,Wf=4,Hf=["25","50","200"],Xr=e=>`${e.due??""} ${e.run_id??""}`,Ra=(e,n,o)=>n.run_id&&n.cells?we(n.run_id,{task:o}):$({open:Qr(e,n.due)}),yo=e=>F(e.for??e.due),Wn=e=>e.ended_at??e.state==="running"?Sn(e,ke()):0,_a=(e,n)=>je(e.durations?.[n]??"")||0;function Vf(e){let n=e.flatMap(o=>o.state==="succeeded"?Wn(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function Sa(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[Pt(yo(n),Z(e)),j(o||"undecided"),s&&Jo(s),i>1&&`×${i}`],Wn(n)>0&&ne(Wn(n)),a&&Wi(a,e)].filter(Boolean).join(" · ")}function Uf(e,n,o){if(n.state==="skipped")return Sa(e,n);let s=_a(n,o);return[Pt(yo(n),Z(e)),j(n.cells?.[o]??""),s>0&&ne(s)].filter(Boolean).join(" · ")}function pm({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=We(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(se,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function Kf({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>_a(l,s))),i=l=>{let c=l.state==="skipped"?Ns(l.state,l.reason):l.cells?.[s],m=`${o}: ${Uf(e,l,s)}`;return c&&t(pm,{state:c,to:Ra(e,l,o),label:m,share:_a(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},Xr(l)))]})}function Gf({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=te(null);be(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Wo(a,n.length,dm),c=Math.max(1,...s.map(Wn)),m=Z(e),d=y=>y>0&&t("tr",{"aria-hidden":!0,style:{height:`${y*dm}px`}}),u=s.map(yo),f=(Math.max(...u)-Math.min(...u))/s.length,[g,b]=f>5*36e5?[5,10]:f>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?ne(c):r(`Duration
耗时`)}),s.map(y=>t("td",{title:Sa(e,y),children:t("span",{class:We(y.state).tone,style:{height:`${Wn(y)/c*100}%`}})},Xr(y)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((y,v)=>t("td",{children:v%Wf===0&&t("span",{children:ze(yo(y),m).slice(g,b)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((y,v)=>t("th",{scope:"col",children:t(pm,{state:Ns(y.state,y.reason),to:Ra(e,y),label:Sa(e,y),stop:v===s.length-1})},Xr(y)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((y,v)=>t(Kf,{id:e,columns:s,task:y,row:i+v},y)),d(n.length-l)]})]})})}var um={factor:1.5,by:1e3};function Qf(e,n){let o=s=>{let a=Wn(s);return a?t("span",{class:"spaced",children:[t(st,{run:s}),n>0&&a>n*um.factor&&a>n+um.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(Ce,{})};return[{title:r(`Due
计划时间`),width:_e,cell:s=>t("a",{href:Ra(e,s),children:t(P,{at:yo(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Bo,{state:s.state,reason:s.reason}),s.count>1&&`×${N(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(qt,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function fm({id:e}){let n=Math.min(Pe("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=S(Q(e,"/grid",{runs:n}),o),a=S(Q(e,"/why",{lang:ue.value}),{...o,every:5e3}).data,i=Vf(s.data?.columns??[]),l=t(h,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:ne(i)})}),t(Ge,{label:r(`Due times
计划时间`),value:String(n),options:Hf.map(c=>[c,c]),onChange:c=>z($({runs:c}))})]});return t(h,{children:[t(ve,{of:s.data}),t(A,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(X,{of:s,children:c=>c.columns.length===0?t(V,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Gf,{id:e,grid:c})})}),!!s.data?.columns.length&&t(B,{label:r(`Due times
计划时间`),columns:Qf(e,i),rows:s.data.columns,keyOf:Xr,empty:""}),a&&t(A,{title:r(`Current status
当前情况`),children:t(zn,{why:a,job:e})}),t(Zr,{})]})}p();p();H(["now","现在"]);function Zf({job:e,run:n}){let o=Z(C(e)),s=n&&Pt(F(n.run_time??n.scheduled_at),o),a=Object.entries({run:s&&r(`For the time of this run, {time}
针对此次运行的时间 {time}`,{time:s}),period:go(e)&&r(`For each time in a period
针对一个时段内的每个时间`),now:r(`Now, as a side run
立即运行，作为旁路运行`)}).flatMap(([c,m])=>m?{scope:c,label:m}:[]),[i,l]=_(a[0]?.scope);return t(h,{children:[t("div",{class:"field",role:"radiogroup","aria-label":r(`Times to run
要运行的时间`),children:a.map(({scope:c,label:m})=>t(Oe,{type:"radio",name:"scope",value:c,label:m,checked:c===i,onInput:()=>l(c)},c))}),i==="period"&&t(Kr,{zone:o}),i==="now"&&t(h,{children:[t(Oe,{name:"only",label:r(`Only this task, without the tasks after it
只运行此任务，不含其后的任务`)}),t(Eo,{params:e.spec?.params??[]})]})]})}var hm=e=>z(we(e.id,{view:"graph"}));function Yr(e,n,o){let s=C(e),a=e.spec?.tasks??[],i=o?.state==="succeeded"&&!o.archived?o:void 0,l=Mi(s),c=async d=>{let u=[q(d,"task")];if(q(d,"scope")==="period"){let b=await Ta(s,d,{again:!0},{from_tasks:u});return{preview:t(fo,{of:[b]}),start:()=>b.start().then(y=>(z(Ne(s,"backfills")),y))}}if(q(d,"scope")==="run"&&i){let b=await Lt(i.id,{from_tasks:u},d);return{preview:t(jn,{...b}),start:()=>b.start().then(hm)}}let f={params:Do(d),[d.has("only")?"tasks":"from_tasks"]:u},g=await I("POST",Q(s,"/run/plan"),f);return{preview:t(Nn,{plan:g}),start:()=>l(f).then(hm)}},m=async d=>(await c(d)).start();return{verb:r(`Rerun from a task
从任务重跑`),icon:"retry",effect:d=>d>0?ho(d):"",body:t(h,{children:[t("p",{children:r(`A new run of the current version runs the task and the tasks after it. The outputs of omitted tasks come from the last success, but what they have written elsewhere may be gone.
按当前版本启动新的运行，执行该任务及其后的任务。未包含的任务的输出取自上一次成功，但它们写到别处的内容可能已不存在。`)}),t(ae,{name:"task",label:r(`Task
任务`),initial:n,options:a.map(({name:d})=>[d,d])}),t(Zf,{job:e,run:i}),t(ut,{dryRun:async d=>(await c(d)).preview})]}),targets:a.length>1?[{name:G(s),requires:Jt(s),perform:m}]:[]}}p();p();p();var Hn={width:176,height:44},es={x:56,y:14},ts=16,Xf=2e4;function Pa(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function Aa(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function Yf(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function La(e,n=[]){let o=Pa(e),s=Aa(o),a=[],i=[];s.forEach((y,v)=>i[y]=Math.max(i[y]??Hn.width,n[v]??0));let l=[ts];for(let y of i)l.push((l.at(-1)??0)+y+es.x);let c=(y,v,w)=>{let L={x:l[y]??0,y:0,width:i[y]??0,height:v,sources:w};return(a[y]??=[]).push(L),L},m=s.map(y=>c(y,Hn.height+es.y,[])),d=0,u=o.flatMap((y,v)=>y.map(w=>{let[L=0,J=0]=[s[w],s[v]],W=[],ce=m.slice(w,w+1);if(d+J-L<=Xf)for(let Te=L+1;Te<J;Te++,d++)W.push(...ce=[c(Te,es.y,ce)]);return m[v]?.sources.push(...ce),{from:w,to:v,through:W}}));a.forEach(Yf);let f=a.flat(),g=f.reduce((y,v)=>Math.min(y,v.y-v.height/2),0)-ts;for(let y of f)y.y-=g;let b=f.reduce((y,v)=>Math.max(y,v.y+v.height/2),0)+ts;return{places:m,edges:u,width:(l.at(-1)??0)-es.x+ts,height:b}}var bm=300,gm=100,Oa=e=>e.replace(/\d+/g,"*");function ym(e){let n=Pa(e),o=Aa(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/gm),a=e.map(({name:c},m)=>`${o[m]??0} ${Oa(c)}`),i=new Set(a).size<=gm?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Oa(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let f=e[m[0]??0]?.name??"",g=m.length===1?f:d.size===1?Oa(f):`${f}, …`;return{name:c,label:g,members:m,depends_on:[...u]}})}p();p();p();function eh(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function th(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function nh(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function wm(e,n){let o=new AbortController;return eh(e,n,o.signal),th(e,n,o.signal),nh(e,o.signal),()=>o.abort()}var km=2,oh=.25,rh=.6,sh=200,vm=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),xm=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),ah=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function ih(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:vm(e),m=ah(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(xm(e,n),oh);return{scale:Math.min(Math.max(o*s,u),km),at:d,on:c}}function lh(){let e=Number(k("zoom"));return e>=1e-4&&e<=km?e:1}function Tm(e,n){let[o,s]=_(()=>({scale:lh()})),{scale:a}=o,i=te(a);be(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),de(()=>{let c=setTimeout(()=>Ae({zoom:a===1?null:Number(a.toPrecision(4))}),sh);return()=>clearTimeout(c)},[a]);let l=ye(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,f)=>ih(u,n,f,m,d)),fit:()=>c(m=>({scale:xm(m,n)})),show:({x:m,y:d,width:u},f)=>c((g,b)=>({scale:f&&b<rh?1:b,at:{x:m+u/2,y:d},on:vm(g)}))}},[e,n]);return be(()=>e.current?wm(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}p();var Vn=400,ns=600,Cm=800,ch=.2,mh=5,os=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function dh(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function uh(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<ns?ns:ns/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!os(e,d,u))continue;let[f,g]=os(e,d)&&os(e,u)?[s,ns*2]:[a,i];f.length<g&&f.push(dh(d,m,u))}return[...s,...a].join("")}function ph({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=We(c?"":l),d=l==="failed"||l==="running"?mh/n:0,u=Math.max(Hn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(h,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function fh({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:f}=We(i??""),g={left:`${e.x}px`,top:`${e.y-Hn.height/2}px`,width:`${e.width}px`,height:`${Hn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:g,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(se,{name:f}),t("strong",{children:a}),t("small",{children:[i&&j(i),l].filter(Boolean).join(" · ")})]})}function _m({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=Rn(e),[m,d]=_(0),[u,f]=_(0),g=({currentTarget:L})=>{d(L.scrollLeft-L.scrollLeft%Vn),f(L.scrollTop-L.scrollTop%Vn)},b={x:m-Vn,y:u-Vn,width:c.width+3*Vn,height:c.height+3*Vn},y={x:b.x/n,y:b.y/n,width:b.width/n,height:b.height/n},v=s.places.flatMap((L,J)=>a[J]&&os(y,L)?[[L,a[J],J]]:[]),w=v.length>Cm||n<ch;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:g,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?L=>o(1/n,{x:L.clientX,y:L.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:b.width,height:b.height,viewBox:`${y.x} ${y.y} ${y.width} ${y.height}`,style:{left:`${b.x}px`,top:`${b.y}px`},children:[v.length<=Cm&&t("path",{d:uh(y,s)}),w&&t(ph,{vertices:v,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&v.map(([L,J,W])=>t(fh,{place:L,of:J,to:i(W),current:W===l},W))})]})})}var Sm=1.4,hh=["running","pending","waiting","failed"];function gh(e,{places:n}){let o=hh.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[e.findIndex(s=>s.state!=="omitted")]}function bh(e,n,o){let s=k("run"),a=te(void 0);be(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=te(void 0);be(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function yh({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/Sm),children:t(se,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(Sm),children:t(se,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function Na({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=te(null),l=te(null),c=Tm(l,e),{show:m}=c,d=e.places[s??-1];return bh(i,m,d?void 0:gh(n,e)),be(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(yh,{camera:c}),t(_m,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}p();H(["off","已关闭"]);var ja=e=>Pe("match")%Math.max(e,1);function Rm({matches:e,found:n}){let o=ja(e),s=a=>Ae({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:k("find"),onInput:a=>Ae({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[N(o+1)," / ",N(e),": ",n.name]}):k("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(se,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(se,{name:"right"})})]})]})}p();var Pm=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped","omitted"];function $t(e="skipped"){return Pm.indexOf(Pm.includes(e)?e:"running")}var Am=e=>[...e].sort((n,o)=>$t(n.state)-$t(o.state));function wh(e){let n=Am(e)[0]?.state;return n?{state:n,detail:`${N(e.filter(o=>o.state===n).length)} / ${N(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var kh=48;function Lm(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+kh)}function Om({tasks:e,linkOf:n}){return t(B,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(O,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:Am(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function vh(e,n){return k("graph")==="table"?"table":e&&!n&&k("graph")!=="all"?"groups":"all"}function xh({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>z($({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(Ge,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Th({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=ye(()=>{let d=ym(e);return{groups:d,layout:La(d,Lm(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...wh(u),group:!0}}),c=d=>{let[u,f]=i(s[d]);return u&&!f?o(u):$({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===k("group"));return t(h,{children:[t(Na,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(Om,{tasks:i(s[m]),linkOf:o},m)]})}function Ch({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=ye(()=>La(e,Lm(e.map(({name:c})=>c))),[n]);return t(Na,{layout:l,boxes:e.map(c=>Yn(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function rs(e){let{tasks:n,linkOf:o}=e,s=Fo(k("find")),a=n.length>bm,i=vh(a,s.length>0),l=n.filter(({name:m})=>Yn(m,s)),c=i==="all"&&s.length>0?l[ja(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(Rm,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(xh,{form:i,large:a})]}),i==="table"&&t(Om,{tasks:l,linkOf:o}),i==="groups"&&t(Th,{...e}),i==="all"&&t(Ch,{...e,words:s,found:c})]})}function _h({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function $a(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=_h(e),d=e.items?.find(f=>f.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:j(m),note:d&&zo(d)};if(e.omitted_as)return{name:n,depends_on:o,state:"omitted"};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&ne(je(c));return{name:n,depends_on:o,state:s,detail:i>1?`${N(l)} / ${N(i)}`:u}}function Nm({id:e,job:n}){let{namespace:o,name:s}=Se(e),a=R("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=S(n?a:null,{on:["run"],job:e}).data?.items??[],l=k("run")||i[0]?.id,c=S(l?pe(l,"",{brief:!0}):null,w=>({on:["run"],run:l,every:w?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map($a),u=new Map(d?.map(w=>[w.name,w])),f=k("run")&&m?m.version:n?.version,g=f===m?.version?d:n?.spec?.tasks.map(({name:w,depends_on:L,driver:J})=>({...u.get(w)??{name:w,detail:J},depends_on:L}));if(!g)return t(V,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let b=g.find(w=>w.name===k("task"))?.name,y=t(h,{children:[b&&t("a",{class:"button",href:m&&u.has(b)?we(m.id,{task:b}):Ne(e,"source"),children:r(`Open task {task}
打开任务 {task}`,{task:b})}),n&&t(E,{action:Yr(n,b,m)})]}),v=i.length>0&&t(h,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(Y,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:k("run"),onChange:w=>z($({run:w.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(w=>t("option",{value:w.id,children:[Pt(F(rn(w)),Z(e))," · ",j(Mo(w))]},w.id))]})]});return t(A,{title:r(`Tasks
任务`),actions:t(h,{children:[y,v]}),children:[t(le,{of:c}),t(rs,{tasks:g,shape:`${f??0} ${g.length}`,linkOf:w=>$({task:w.name}),current:b})]})}p();function Sh({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=R("/v1/cron",{...o,namespace:s,job:a,n:1,lang:ue.value}),l=S(n.cron?i:null).data?.words,c=u=>u&&t(P,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:f,from:g,to:b},y)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:At(f)}):[c(g)," – ",c(b)]},y)),d=n.cron&&t(h,{children:[l," ",t("a",{class:"mono",href:R("/ui/cron",{...o,job:e}),children:n.cron})]});return t(re,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),At(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(gt,{of:n.params})],[r(`Jitter
随机延迟`),At(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&j(n.overlap)],[r(`Start deadline
启动期限`),At(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function Rh({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:Ps(c),date:nn(ze(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):l.length>0?r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`):r(`A scheduled time occurs twice, and the job does not run for it.
有一个计划时间出现两次，作业不会为它运行。`);return t("li",{"data-shift":o,children:[t(O,{state:i?"late":"none",children:j(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(P,{at:u,job:e},u))})]})]})}function $m(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var Fm=e=>[nn(e.date,{dateStyle:"full"}),...$m([e])].join(" · "),jm={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Ph({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:f})=>Number(f.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>nn(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in jm?e[e.indexOf(o)+(jm[d.key]??0)]:void 0;u&&(d.preventDefault(),Ae({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let f=n.find(({date:y})=>y===d.date),g=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",f&&"shift"],b=Fm(d)+(f?` · ${j(f.kind)}`:"");return t("button",{value:d.date,class:g.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:b,"aria-label":b,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Ae({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&nn(d[0].date,{month:"long"})}),l.map((f,g)=>t("small",{"aria-hidden":!0,children:f},g)),d.map(m)]},u))})}function Ah({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Fm(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(P,{at:s,job:e})," ",a&&j(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function Lh({id:e}){let n=ze(Lo.value,Z(e)).slice(0,10),o=Pe("year")||Number(n.slice(0,4)),s=_i.value==="job"?null:Z(),a=S(Q(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:$({year:o+d,day:null}),"aria-label":u,title:u,children:t(se,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===k("day"))??l.find(({date:d})=>d===n)??l[0],m=t(h,{children:[t("span",{class:"muted",children:[$m(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:Ps(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(A,{title:o,actions:m,children:t(X,{of:a,children:d=>t(h,{children:[c&&t(Ah,{id:e,day:c}),t(Ph,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",j("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):j("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Rh,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(T,{tone:"info",children:u},u))]})})})}function Em({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(V,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(h,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(Sh,{id:e,block:s})},a)),t(Lh,{id:e})]}):t(V,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}p();function Dm({id:e}){let n=k("form")==="json"?"json":"hcl",o=S(Q(e,"/source",{version:Pe("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(A,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(Ge,{label:r(`Source
源码`),value:n,options:a,onChange:i=>z($({form:i}))}),class:"source",children:t(X,{of:o,children:({text:i,verified:l})=>t(h,{children:[!l&&t(T,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(Ut,{label:r(`Source
源码`),text:i})]})})})}p();p();var Je=(e="")=>je(e)||0,Ft=({of:e})=>e?t(h,{children:ne(Je(e))}):t(Ce,{});function wo({of:e}){if(!e?.before)return t(Ce,{});let n=Math.round((Je(e.usual)/Je(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(O,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:ne(Je(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function ss(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}p();p();var ko=["succeeded","failed","cancelled"],pn=({from:e,to:n},o)=>(o-F(e))/(F(n)-F(e))*100;function Fa(e,n){let[o,s,a]=[F(n.from),F(n.to),kn(e.timezone)];return s-o<=xi?`${on(o,a)} ${ze(o,a).slice(11,16)}`:s-o<2*Ti?on(o,a):`${on(o,a)} – ${on(s-1,a)}`}function as({job:e},{from:n,to:o}){return R("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:ko.join(",")})}var Ea=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function Da(e,n){let{median:o,longest:s}=n;return[Fa(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:Ea(e,n)}),...ko.map(a=>n[a]>0&&`${N(n[a])} ${j(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:ne(Je(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:ne(Je(s))})].filter(Boolean).join(" · ")}function Im(e){let n=o=>Math.max(0,...e.map(s=>Je(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function Oh(e,{from:n,to:o}){let s=pn(e,F(n));return{left:`${s}%`,width:`${pn(e,F(o))-s}%`}}var Mm=(e,n)=>`${Math.min(Je(e)/n,1)*100}%`;function Nh({period:e,ceiling:n}){return t(h,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:Mm(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:Mm(e.median,n)}})]}),t("span",{class:"trend-results",children:ko.map(o=>e[o]>0&&t("span",{class:We(o).tone,style:{flexGrow:e[o]}},o))})]})}function jh({trend:e}){let n=kn(e.timezone),o=Yi(F(e.from),F(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>pn(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${pn(e,s)}%`},children:a==="minute"?ze(s,n).slice(11,16):on(s,n)},s))})}function $h(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),ko.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${We(e).tone}`})," ",j(e)]},e))]})}function Ia({trend:e,periods:n,label:o}){let[s,a]=_(),i=n.find(({from:m})=>m===s)??n.at(-1),l=Im(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(b=>b===m.target),g={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];g===void 0||m.altKey||(m.preventDefault(),d[g]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:ne(l)}),t("span",{children:ne(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:as(e,m),style:Oh(e,m),"aria-label":Da(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(Nh,{period:m,ceiling:l})},m.from))}),t(jh,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&Da(e,i)}),t($h,{})]})]})}function Jm({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>Je(a))),s=(a,i,l)=>{let c=pn(e,F(a.from));return`M${c} ${i}v${-l}h${(pn(e,F(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,Je(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}p();function Bm({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>Fa(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:as(e,a),children:N(Ea(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(Ft,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(Ft,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>N(a)},{title:r(`Failures
失败`),cell:({failed:a})=>N(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>N(a)}];return t(B,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}p();H(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var qm={name:"30d",title:"30 days",step:"day"},zm=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},qm,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Wm=()=>zm.find(({name:e})=>e===k("range"))??qm;function is(e){let{name:n,step:o}=Wm();return{from:`-${n}`,step:o,tz:e}}function ls(){return t(Ge,{label:r(`Period
时间范围`),value:Wm().name,options:zm.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>z($({range:e,row:null}))})}function Hm(e,n,o){let s=Q(e,"/trend",{...is(Z(e)),task:o});return S(n?s:null,{on:["run"],job:e,every:5*jo})}function Fh({id:e,trend:n}){let o=k("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=Hm(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=k("view")==="table"?Bm:Ia,d=t(h,{children:[o&&t("a",{href:$({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:ne(Je(l.change.usual))})}),l?.change?.slowdown&&t(wo,{of:l.change}),t(Ge,{label:r(`Show as
显示方式`),value:m===Ia?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>z($({view:u}))})]});return t(A,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(V,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function Eh({trend:e}){let n=(a,i,l)=>Je(l.change?.[a])-Je(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:$({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(wo,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(Jm,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(Ft,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(Ft,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>N(a.reduce((i,{failed:l})=>i+l,0))}];return t(A,{title:r(`Tasks
任务`),actions:t(ss,{}),class:"trend-tasks",children:[t(B,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===k("task"),empty:""}),e.more_tasks&&t(T,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function Vm({id:e}){let n=Hm(e,!0);return t(h,{children:[t("div",{class:"filters",children:t(ls,{})}),t(ve,{of:n.data}),t(X,{of:n,children:o=>t(h,{children:[t(Fh,{id:e,trend:o}),o.tasks.length>0&&t(Eh,{trend:o})]})})]})}p();p();function Dh({of:{changed:e,changes:n}}){return e?t(h,{children:[t("p",{children:r(`This version is applied again as a new version. Your job file is not changed.
该版本将作为新版本再次应用。您的作业文件不会改变。`)}),n.length>0&&t(un,{changes:n})]}):t(T,{tone:"info",children:r(`The job already has these settings, so a rollback changes nothing.
作业已经是这些设置，回滚不会带来任何更改。`)})}var Um=(e,n)=>({verb:r(`Roll back to version {version}
回滚到版本 {version}`,{version:String(n)}),icon:"retry",body:t(Pi,{dryRun:Q(e,"/rollback",{dry_run:!0}),body:{version:n},children:o=>t(Dh,{of:o})}),targets:[{name:G(e),requires:Jt(e,"apply"),perform:async()=>{let{changed:o}=await I("POST",Q(e,"/rollback"),{version:n});if(!o)throw new fe(r(`Nothing was changed, and no version was created.
没有任何更改，也没有创建新版本。`))}}]});p();function Km(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Ma=2e3;function Gm({side:e,change:n}){return t(h,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function Ih({diff:e}){let n=Km(e.unified);if(n.length+e.changes.length===0)return t(V,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(h,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(h,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,Ma).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Gm,{side:s,change:i?"removed":""}),t(Gm,{side:a,change:i?"added":""})]},l))})]}),n.length>Ma&&t(V,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-Ma})}),!e.verified&&t(T,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(un,{changes:e.changes})]})}function Mh({id:e,versions:n,deleted:o}){let[s=0]=n,a=Pe("to")||s,i=Pe("from")||(n.find(d=>d<a)??a),l=S(Q(e,"/diff",{from:i,to:a})),c=(d,u,f)=>t("select",{name:d,"aria-label":u,value:f,onChange:g=>z($({from:i,to:a,[d]:g.currentTarget.value})),children:n.map(g=>t("option",{value:g,children:r(`Version {version}
版本 {version}`,{version:String(g)})},g))}),m=t(h,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(E,{action:Um(e,d)},d))]});return t(A,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(V,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(X,{of:l,children:d=>t(Ih,{diff:d})})})}function Jh({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var Bh=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:$({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Fe(s),children:t(O,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:_e,cell:n=>t(P,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(da,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(M,{text:Jh(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Ne(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(M,{text:oa(n)})}];function Qm({id:e,job:n}){let o=S(Q(e,"/versions"),{on:["job"],job:e});return t(X,{of:o,children:({items:s})=>t(h,{children:[t(ve,{of:o.data}),t(B,{label:r(`Versions
版本`),columns:Bh(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Pe("to")||s[0]?.version),empty:""}),t(Mh,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}H(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Zm=[{name:"history",title:"History",View:fm},{name:"trends",title:"Trends",View:Vm},{name:"graph",title:"Graph",View:Nm},{name:"logs",title:"Logs",View:em},{name:"schedule",title:"Schedule",View:Em},{name:"backfills",title:"Backfills",View:cm},{name:"versions",title:"Versions",View:Qm},{name:"source",title:"Source",View:Dm}];function qh({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(_n,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(h,{children:[t(P,{at:n.next,job:e})," · ",t(Cn,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(h,{children:[t(P,{at:n.paused_at,job:e})," ",Fe(n.pause?.by)]});return t(re,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ki,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Ui).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Making up a failure (make_up)
失败后的补跑方式（make_up）`),n.spec?.make_up&&dr()[n.spec.make_up]],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:we(n.next_delayed.id),children:t(P,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(P,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(P,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[Wh(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],...Bc(n),[r(`Labels
标签`),n.labels&&t(gt,{of:n.labels,to:l=>R("/ui/jobs",{label:l})})]]})}function zh({id:e,tab:n}){let o=S(Q(e,"",{lang:ue.value}),{on:["job","run","fire"],job:e}),s=S(o.error?.status===404?Q(e,"/versions"):null).data,a=Zm.find(({name:f})=>f===n);if(!a)return t(Si,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=Se(e),d=i&&t(h,{children:[t(E,{primary:!0,action:Io(l),shortcut:"r"}),t(E,{action:i.paused?Oi(l):Li(l)}),t(E,{action:Ni(l)}),t(E,{action:Uo({namespace:c,job:m},i.silence)}),!Re({to:"apply",namespace:c})&&t("a",{class:"button",href:R("/ui/edit",{job:e}),children:[t(se,{name:"edit"}),r(`Edit
编辑`)]}),t(E,{action:ji(l)})]}),u=i?t(Vo,{job:i}):s&&t(O,{state:"deleted"});return t(D,{title:`${G(e)} · ${r(a.title)}`,heading:t($e,{id:e}),aside:u,actions:d,zone:Z(e),children:[!s&&t(le,{of:o}),s&&t(T,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!Re({to:"apply",namespace:c})&&t("a",{href:Ne(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(qh,{id:e,job:i}),i&&t(Kl,{job:i}),i??s?t(h,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Zm.map(f=>t("a",{href:Ne(e,f.name),"aria-current":f===a?"page":void 0,children:r(f.title)},f.name)),t("a",{class:"away",href:R("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:hi(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(Le,{})]})}function Wh(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}p();p();p();function Hh(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function Xm(e){return`\uFEFF${e.map(n=>`${n.map(Hh).join()}\r
`).join("")}`}var Vh=1e5;async function Uh(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await Gi(e,Vh),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([Xm([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&Ve(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&Ve(Xi(l))}function cs({address:e,format:n}){let[o,s]=_(!1);return t("button",{onClick:()=>{o||(s(!0),Uh(e,n).catch(i=>Ve(oe(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(se,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var ms=e=>Qr(C(e),e.scheduled_at);function Kh({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&F(o)>ke()?"committed":n??(e==="ran"&&s?"running":e)}function Gh({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(Bo,{state:n?"skipped":Kh(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:$({open:ms(e)}),children:["×",N(e.count)]}),t(Ca,{fire:e})]})}var Qh=()=>[{title:r(`Due
计划时间`),width:Pn(),cell:e=>t("a",{href:$({open:ms(e)}),children:t(P,{at:e.scheduled_at,job:C(e)})})},qo(),{title:r(`Outcome
结果`),width:290,ownLine:!0,cell:e=>t(Gh,{fire:e})},{title:r(`Cause
原因`),least:200,ownLine:!0,cell:e=>t(qt,{of:e,job:C(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(st,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.run_id??e.healed_by})}],Ym=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],Zh={name:"ledger",header:[...Ym,"cause"],rowOf:e=>[...Ym.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},Xh=["succeeded","failed","skipped","cancelled","ran","undecided"],Yh=[...Ur,"lost"];function eg(){let{job:e,q:n,label:o}=Ke();return[to(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function tg(){let[e,n]=[k("outcome"),k("reason")];if(!(e&&e!=="skipped"))return n?Ur.includes(n)?n:void 0:e?"":"undone"}function ng({selection:e,rows:n}){let o=tg();if(o!==void 0){let[s,a]=[ot(k("from"),ke()),ot(k("to"),ke())];return t(E,{action:Gr(Ke(),eg(),Z(),{from:s,to:a,times:o})})}return!e.offered||bo(n).targets.length===0?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function og(){let e={...Ke(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,k(a)]))},n=ge("/v1/fires",e,{on:["fire","run"]}),o=sn(n,n.address,ms),s=t(h,{children:[t(Yt,{selection:o,actions:[bo(o.rows)]}),o.rows.length===0&&t(ng,{selection:o,rows:n.rows??[]}),t(cs,{address:n.address,format:Zh})]});return t(D,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(he,{children:[t(bt,{}),t(Ue,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:Xh}),t(Ue,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:Yh}),t(Bn,{})]}),t(In,{list:n,label:r(`Ledger
台账`),columns:Qh(),keyOf:ms,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(Zr,{})]})}p();p();var Ja=5,Ba=({names:e=[],labels:n})=>[e.join(", "),Xn(n).join(", ")].filter(Boolean).join(" · ");function td({request:e}){return t(re,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(Fe).join(", ")],[r(`Parameters
参数`),e.params&&Xn(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&Ba(e.nodes)],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function ed(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=pe(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(h,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t(td,{request:n.request}),t(K,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>I("POST",i,{comment:q(l,"comment"),attempt:o.attempt.number})}]:[]}}var qa=e=>e.items?.find(n=>n.wait);function ds({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=qa(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(T,{tone:"info",children:[o.slice(0,Ja).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(M,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:C(e)}),ue.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(Y,{id:a.wait.run_id}),s.request&&t(h,{children:[t(E,{primary:!0,action:ed(e,s,a,!0)}),t(E,{action:ed(e,s,a,!1)})]})]}),s.request&&t(td,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>Ja&&r(`and {n} more
另有 {n} 项`,{n:o.length-Ja})]})}p();H(["manual","手动"]);function za({run:e}){return e.delayed_until?t(O,{state:"delayed"}):t(O,{state:e.state==="pending"&&F(e.scheduled_at)>ke()?"committed":Mo(e)})}function rg({run:e}){return t(h,{children:[e.part&&t(h,{children:[t("span",{class:"tag",title:e.part.tasks.join(", "),children:r(`partial run
部分运行`)})," "]}),e.side&&t(h,{children:[t("span",{class:"tag",title:Wa(),children:r(`side run
旁路运行`)})," "]}),e.idle?j("no_work"):(!(e.side??e.part)||(e.failure??e.cause??e.reason))&&t(qt,{of:e,job:C(e)})]})}var Wa=()=>r(`This is a side run, because it was given other parameters or nodes, or only some tasks. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，或只包含部分任务，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),Un=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.id})},qo(),{title:r(`State
状态`),width:124,cell:e=>t(za,{run:e})},{title:r(`Due
计划时间`),width:Pn(),cell:e=>t("a",{class:"quiet",href:we(e.id),tabIndex:-1,children:t(P,{at:rn(e),job:C(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(st,{run:e})},{title:r(`Started by
发起者`),width:102,show:"minor",cell:e=>t("span",{title:`${no(e)}
${r(`Trigger
触发方式`)}: ${j(e.trigger)}`,children:no(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(Bt,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(rg,{run:e})}],sg=()=>Un().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),nd={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:rn,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&Sn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:({failure:e,cause:n,reason:o,other_failures:s=[]})=>[(e??n)?.text??o,...s.map(a=>a.failure?.text)].join("; "),error_line:e=>e.error_line},ag={name:"runs",header:Object.keys(nd),rowOf:e=>Object.values(nd).map(n=>n(e))},ig=["state","trigger","node","from","to","by","failure_group"];function lg(){let e={...Ke(),...Object.fromEntries(ig.map(s=>[s,k(s)])),...k("state")==="failed"&&{state:"",failure_group:k("failure_group")||"any",by:k("by")||"ended"}},n=ge("/v1/runs",e,{on:["run"]}),o=sn(n,n.address,s=>s.id);return t(D,{title:r(`Runs
运行`),fill:!0,actions:t(h,{children:[t(Yt,{selection:o,actions:[Ko(o.rows),Go(o.rows)]}),t(cs,{address:n.address,format:ag})]}),children:[t(he,{children:[t(bt,{}),t(De,{name:"node",label:r(`Node
节点`)}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ue,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(Bn,{}),t(De,{name:"by",label:r(`Period applies to
时段依据`),text:k("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(De,{name:"failure_group",label:r(`Cause
原因`),text:k("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(In,{list:n,label:r(`Runs
运行`),columns:k("state")==="failed"||k("failure_group")?sg():Un(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Ha={on:["run"],every:2e3};function cg({id:e}){let n=S(Q(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&Re({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t($e,{id:e})})," ",s&&t(O,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(le,{of:n})]}),a&&t(E,{primary:!0,action:Io([o])})]})}var mg=()=>Un().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:we(n.id),children:t($e,{id:C(n)})})}:e),dg=20;function ug({id:e}){let{data:n}=S(pe(e,"",{no_output:!0}),{...Ha,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:we(e),children:G(C(n))})]}),t(ds,{run:n})]}):null}function pg({namespace:e}){let n={namespace:e,started_by:qe(e)?void 0:nt.value?.name},o=S(R("/v1/runs",{...n,state:"pending,running",per_page:200}),Ha),s=S(R("/v1/runs",{...n,per_page:50}),Ha),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==nt.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!at(c))}];return t(h,{children:[a?.slice(-dg).map(({id:c})=>t(ug,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(A,{title:c,children:[t(le,{of:m}),t(B,{tall:!0,label:c,columns:mg(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function fg(){let e=nt.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!qe()&&qe(o)));return t(D,{title:r(`My jobs
我的作业`),children:[e.length===0?t(V,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(C).map(o=>t(cg,{id:o},o))}),[...n,"*"].map(o=>t(pg,{namespace:o},o))]})}p();p();var Va=["draining","maintenance","standby"],od=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>I("PUT",bn(o,"/status"),n(s))})),vo=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(h,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(T,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(T,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(K,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Oe,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ae,{name:"status",label:r(`Node status
显示状态`),options:Va.map(o=>[o,j(o)])})]}),targets:od(e.filter(o=>o.status!=="left"),o=>({status:Va.find(s=>s===q(o,"status")),deadline:Tn(o,"deadline","30m"),force:o.has("force")}))}),xo=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:od(e.filter(n=>[...Va,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function hg({name:e,labels:n={}},o){let s=$i(q(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await I("POST",bn(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var rd=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:Xn(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>hg(e,n)}]:[]});p();p();var sd=(e,n)=>q(e,n)?Number(q(e,n)):void 0;async function ad(e,n){let o=Di(n),s={script:q(n,"command"),nodes:o,all_nodes:!o,user:en(n,"user"),timeout:Tn(n,"timeout","5m"),max_parallel:sd(n,"parallel"),max_failures:sd(n,"failures")};return I("POST",R(e,{namespace:en(n,"namespace")}),s)}var gg=async e=>t(Ii,{plan:await ad("/v1/commands/plan",e)}),Ua=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(K,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(Ei,{candidates:n=>R("/v1/nodes",{q:n,per_page:Fi+1}),initial:e}),t(ut,{dryRun:gg}),t("div",{class:"field-grid",children:[t(K,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:ft(),required:!0}),t(K,{name:"user",label:r(`Run as user
运行用户`)}),t(K,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(K,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(K,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>z(we((await ad("/v1/commands",n)).id))}]});p();var bg=e=>[2,10,50].filter(n=>e>=n).length;function id(){let e=S("/v1/nodes/rtt",{on:["node"],every:1e4});return t(A,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(X,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:bg(l),children:i!==c&&(l?.toFixed(l<10?1:0)??t(Ce,{}))},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}p();var ld=["region","label","version"],md=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function yg({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:tn({region:null,label:null,[e]:n}),title:n,children:n}):t(Ce,{})}function cd({by:e,name:n,states:o,n:s}){if(s===0)return t(h,{children:"0"});let a=t(O,{state:o.at(-1)??"",children:N(s)});return e==="version"||!n?a:t("a",{href:tn({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var wg=e=>[{title:md(e),cell:({name:n})=>t(yg,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${N(n)} / ${N(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(cd,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(cd,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>N(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>N(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Xe,{used:n,limit:o})}];function dd({summary:e}){let n=ld.find(i=>i===k("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=ld.map(i=>[i,md(i)]),a=e[`${n}s`];return t(A,{title:o,class:"worker-totals",actions:t(Ge,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Ae({by:i})}),children:[t(B,{label:o,columns:wg(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(T,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}H(["leader","主节点"],["worker","工作节点"]);var ps={on:["node","leader"],every:1e3},fs=(e={})=>S(R("/v1/nodes/summary",e),{on:["node"],every:3e3}),hs=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,us=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),Ka=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Ga({node:e}){if(!e.lease_until)return t(Ce,{});let n=F(e.lease_until)-ke();return n>0?t("span",{class:"ticking",children:ne(n)}):t(O,{state:"down",children:r(`expired
已过期`)})}function Qa({node:e}){let n=je(e.clock_offset??"");return Number.isNaN(n)?t(Ce,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+ne(n)})}var Za=({node:e})=>e.no_jobs?t(h,{children:r(`no jobs
不运行作业`)}):t(Xe,{used:e.load,limit:e.capacity});function ud({total:e=0,available:n=0}){return e?t(Xe,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(Ce,{})}function Xa({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(T,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var fd=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Zn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(O,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:us(e)}):us(e)},{title:r(`Load
负载`),width:180,cell:e=>t(Za,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>N(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(ud,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(ud,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Ga,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Qa,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Ka(e)||t(Ce,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],pd="/v1/nodes?role=server&per_page=1000",hd=[{to:"administer"},{to:"apply"}],kg=100,vg=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function xg({summary:e}){let{q:n,label:o}=Ke(),s={q:n,label:o,region:k("region").trim(),state:k("state")},a=fs(s).data?.workers,i=R("/v1/nodes",{role:"worker",...s,page_token:k("page"),per_page:kg}),l=S(i,ps),c=sn(l,i,({name:u})=>u,hd),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(A,{title:r(`Workers
工作节点`),class:"workers",actions:t(h,{children:[t(Yt,{selection:c,actions:[vo(c.rows,hs(e)),xo(c.rows)]}),c.rows.length>0&&t(E,{action:Ua(c.rows.map(({name:u})=>u))})]}),children:[t(he,{children:[t(Rt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(Rt,{name:"region",label:r(`Region
区域`)}),t(Rt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(Ue,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:vg})]}),t(le,{of:l}),t(B,{label:r(`Workers
工作节点`),columns:fd().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:$({page:m}),children:r(`Next page
下一页`)}),k("page")&&t("a",{href:$({page:null}),children:r(`First page
第一页`)})]})]})}function Tg(){let e=S(pd,ps),n=fs().data,o=sn(e,pd,({name:s})=>s,hd);return t(D,{title:r(`Nodes
节点`),actions:t(h,{children:[t(Yt,{selection:o,actions:[vo(o.rows,hs(n)),xo(o.rows)]}),t(E,{action:Ua(o.rows.map(({name:s})=>s))})]}),children:[t(le,{of:e}),e.data?.items.map(s=>t(Xa,{node:s},s.id)),t(B,{label:r(`Nodes
节点`),columns:fd(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(h,{children:[t(dd,{summary:n}),t(xg,{summary:n})]}),t(id,{})]})}function Cg({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(T,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:j(e)}),t(P,{at:i}),n&&o&&t(rt,{id:C({namespace:n,job:o})})]}),t("div",{children:yt(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function gd({total:e,available:n}){return t(Xe,{used:e-n,limit:e,text:`${mo(e-n)} / ${mo(e)}`})}var Ya=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),bd=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function _g({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=S(s?bn(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(re,{rows:[[r(`Failed starts
失败的启动`),Ya([...new Set(n?.failed.map(bd))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),Ya([...new Set(n?.worked?.map(bd))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??j("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),Ya(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Sg({node:e}){let n=e.measured,o=e.status_set_at&&t(h,{children:[j(e.set_status)," · ",t(P,{at:e.status_set_at})," ",Fe(e.status_set_by)]});return t(h,{children:[t("div",{class:"card padded",children:t(re,{rows:[[r(`Load
负载`),t(Za,{node:e})],[r(`Processors
处理器`),n&&t(Xe,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(gd,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(gd,{total:n.disk_total,available:n.disk_available})]]})}),t(re,{rows:[[r(`Role
角色`),us(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(P,{at:e.evict_at})],[r(`Last contact
最近联系`),t(Cn,{at:e.last_contact})],[r(`Lease
租约`),t(Ga,{node:e})],[r(`Clock
时钟偏差`),t(Qa,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:N(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),Ka(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(P,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(P,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(P,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(gt,{of:e.labels})]]}),n?.disk_nearly_full&&t(T,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(T,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Cg,{error:s},a))]})}function Rg({node:e}){let n=S(R("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(A,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:R("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(ve,{of:n.data}),t(X,{of:n,children:({items:o,incomplete:s})=>t(B,{label:r(`Latest runs
最近的运行`),columns:Un(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function Pg({name:e}){let n=S(bn(e,"/details"),ps),o=fs().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(h,{children:[t(E,{primary:!0,action:xo(i)}),s&&t(E,{action:rd(s)}),s&&t(E,{action:Uo({node:s.name},s.silence)}),t(E,{action:vo(i,hs(o))})]});return t(D,{title:s?.name??e,aside:s&&t(h,{children:[t(O,{state:s.status}),t(Zi,{silence:s.silence})]}),actions:l,children:t(X,{of:a,children:()=>s?t(h,{children:[t(Xa,{node:s}),t(_g,{node:s}),t(Sg,{node:s}),t(cl,{node:s.name}),t(Rg,{node:s.name})]}):t(T,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}p();p();function Ag({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,f=a&&!u.includes(a)?`${a} (${u||j(e??"")})`:u,g=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:j(l.outcome??"")}):"";return[m,f,g,i].filter(Boolean).join("; ")}var Lg=e=>!!(e.node||e.started_at);function Og(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...Lg(n.attempt)?[n.attempt]:[]].map(d=>{let f=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?Ag(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:f?.length?f:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function gs({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:y})=>y==="skipped").map(({name:y})=>y)),a=(n.left_out??[]).filter(y=>!o.has(y)).map(y=>{let v=`${n.name}/${y}`;return{key:v,name:v,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.omitted_as?r(`It is not part of this run.
此次运行不包含该任务。`):n.reason??"",l=n.omitted_as?"omitted":n.state,c={key:n.name,name:n.name,task:n,state:l,result:l,counts:!0,why:i};if(!n.items?.length)return[c];let m=n.state==="skipped"&&!n.skipped,d=n.state==="failed"?n.shards-n.items.length:0,u=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",f=d>0?[{...c,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:d})+u}]:[],g=n.items.map(y=>Og(n,y));return m||n.marked_done?[...[...g.flat(),...a].map(y=>({...y,result:n.state,counts:!1})),c]:[...g.flatMap(y=>y.map(v=>v===y.at(-1)?{...v,counts:!0}:v)),...a,...f]})}var Et=({attempt:e})=>!!(e?.started_at&&e.node),Kn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function bs(e){let n=e.filter(Et),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Kn)}function yd(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?bs(a):a.findLast(Et))??a.at(-1)}p();p();p();function wd(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}p();p();p();var Ng=250,kd=500;function vd({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=_();if(de(()=>{let y=new AbortController,v=setTimeout(()=>{Jr({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},kd,y.signal).then(w=>y.signal.aborted||d({grep:a,found:w}),w=>y.signal.aborted||d({grep:a,error:oe(w).message}))},Ng);return()=>{clearTimeout(v),y.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(Le,{});if(!m.found)return t(T,{tone:"bad",children:m.error});let{lines:u,limited:f,missing:g}=m.found,b=Mr({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[f?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:kd}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),g&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:g})}`]}),u.map(y=>t("button",{class:y.stream,onClick:()=>c(y),children:[t("span",{class:"stamp",children:y.time&&ze(Date.parse(y.time),l).slice(11,19)}),t(Br,{line:y.text,pattern:b})]},`${y.stream} ${y.offset}`))]})}p();var mt=18,jg=3;function $g(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?jg*mt:e.chosenAt*mt-e.scrolled;if(s>=0&&i>-mt&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*mt,0):i;return s*mt-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/mt),l),m=e.rows[c],d=m?Gc(n,m):-1;return d<0?0:e.scrolled+(d-c)*mt}function xd(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=te({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=Rn(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),be(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:$g(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}p();var Fg=400;function Eg({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function Td(e,n,o){let[s,a]=_({reads:0,loaded:!1,complete:!1}),i=te(!1),l=Eg(e,s,n),{running:c,following:m}=n;return de(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let g={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(b){g={error:oe(b).message}}i.current=!1,a(b=>({...b,...g,reads:b.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),f=setTimeout(()=>{d()},s.error?xn:u?Fg:0);return()=>clearTimeout(f)},[e,l,c,m,s,o]),s}p();p();var Dg=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,Ig=/^[ -~]*$/;function Mg(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function Jg(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(Dg)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function Cd(e,n,o){let s=[];for(let a of e)Ig.test(a.text)?a.text.length>n?Mg(a,n,s):s.push(a):Jg(a,n,o,s);return s}H(["off","已关闭"]);var To=fi("wrap",["on","off"],"off"),Bg=103,qg=10,zg=8.5;function Wg(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",zg]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(Fr(c)).width/a;return i.set(c,m),m}}}function _d(e,n){let{width:o}=Rn(e),s=To.value==="on"&&o>0?e.current:null,a=ye(()=>s&&Wg(s),[s]),i=a?Math.max(Math.floor((o-Bg)/a.column),qg):0;return ye(()=>a?Cd(n,i,a.widthOf):n,[n,i,a])}H(["off","已关闭"]);var ei=100;function Hg({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(h,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&ze(c,o).slice(11,19)}),t("bdi",{children:t(Qt,{text:m})})]}),To.value==="on"&&!n?.start&&t("br",{})]})}function Sd({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=_(()=>new Dr(e)),[d,u]=_(()=>Kc(l)),[f,g]=_(!d),[b,y]=_(d),[v,w]=_(""),L=te(null),{rows:J,extent:W}=m.buffer,ce=_d(L,J),Te=ye(()=>d&&!b?Qc(ce,d,v):-1,[ce,d,b,v]),{top:Be,bottom:pt,first:Ye,last:Zt}=Wo(L,ce.length,mt),Xt=f?ce.length<ei:Be<ei,ee=xd(L,{rows:ce,unwrapped:J,chosenAt:Te},f),et=Ct(()=>{ee.current.rows=[],ee.current.chosenAt=-1,y(void 0)},[ee]),tt=Td(m,{running:s,following:f,nearTop:Xt,nearBottom:pt>ce.length-ei,leap:b},et),Ts=({currentTarget:ie})=>{let gn=ie.scrollHeight-ie.scrollTop-ie.clientHeight<mt/2;!gn&&ie.scrollTop<ee.current.scrolled&&g(!1),gn&&ie.scrollTop>ee.current.scrolled&&W.behind===0&&g(!0),ee.current.scrolled=ie.scrollTop},fn=ie=>{g(ie==="end"),u(typeof ie=="object"?ie:void 0),y(ie)},Qn=Z(n),Dt=k("regexp")==="true",hn=To.value==="on",So=`${e.task}/${e.shard} #${e.attempt}`,Cs=W.before===0&&m.buffer.ranges.some(ie=>ie.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:So}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:mo(W.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:v,onInput:ie=>w(ie.currentTarget.value)}),t("button",{class:"mono","aria-pressed":Dt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>Ae({regexp:!Dt}),children:".*"}),t("button",{"aria-pressed":hn,title:r(`Wrap long lines
长行自动换行`),onClick:()=>To.value=hn?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>fn("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":f,onClick:()=>fn("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:mi(uo(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(se,{name:"download"})}),i]})]}),c,tt.error&&t(T,{tone:"bad",children:tt.error}),m.missing&&t(T,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),Cs&&Be===0&&t(T,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),v&&o&&t("a",{class:"search-all",href:Ne(n,"logs",{grep:v,regexp:Dt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),v&&t(vd,{attempt:e,grep:Ir({text:v,regexp:Dt}),running:s,zone:Qn,onChoose:fn}),t("div",{class:hn?"lines wrapped":"lines",ref:L,tabIndex:0,role:"group","aria-label":So,onScroll:Ts,children:[t("div",{style:{height:`${ce.length*mt}px`,paddingTop:`${Ye*mt}px`},children:ce.slice(Ye,Zt).map((ie,gn)=>t(Hg,{row:ie,next:ce[Ye+gn+1],zone:Qn,chosen:qr(ie,ce[Te])},`${ie.stream} ${ie.offset} ${ie.piece} ${ie.start??0}`))}),!tt.loaded&&!tt.error&&t(Le,{}),tt.loaded&&ce.length===0&&t(V,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}p();function Vg(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Kn(e)||Et(e)&&(!n||n==="lost"||!!o||!!s)}function ti(e,n,o){let s=te(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&Vg(i)?i:n;return s.current={scope:o,key:l?.key},l}p();var Ug=3,Gn=e=>e.map((n,o)=>t("code",{children:n},o)),Rd=e=>e&&Gn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function Pd({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=Ug?t(h,{children:n===0?s:Gn(e)}):t("details",{children:[t("summary",{children:s}),Gn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function Ad({run:e,one:{task:n,shard:o}}){let s=pe(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=S(qe(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(le,{of:a}),t(re,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&Gn([o.name])],[r(`Items of the shard
分片的条目`),i&&t(Pd,{list:i})],[r(`Range of the shard
分片的范围`),l&&Gn([l])],[r(`Parameters of the run
运行的参数`),Rd(e.params)],[r(`Parameters of the called run
被调用运行的参数`),Rd(c)],[r(`Output
输出`),m?Gn([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(Pd,{list:d})]]})]})}var ni=4,Co=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function Kg(e){let n=_t("task").slice(0,ni).flatMap((o,s)=>yd(e,o,_t("shard")[s],_t("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[bs(e)??[]].flat()}function Ld(e,n){let o=Kg(n),[s]=o,a=JSON.stringify([e.id,e.retries,_t("task"),_t("shard"),_t("attempt")]),i=ti(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function _o(e){let n=e.length>1?e.filter(o=>o.attempt):e;return $({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var ys=e=>!e.command&&!qe(e.namespace);function Gg({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(an,{name:e.name,number:e.attempt?.number})," ",t(O,{state:e.state})]})}function Qg({id:e,caller:n,others:o,children:s}){let{data:a}=S(pe(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&at(m)?1500:void 0})),i=a?gs(a):[],l=bs(i),c=ti(i,l,String(a?.retries));return!a||!c||!(Et(c)||Kn(c))?t(h,{children:s}):t(Od,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function Od({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(h,{children:[t(an,{name:d,number:c?.number}),t(O,{state:m}),s&&t(Y,{id:e.id})]}),f=t(h,{children:[a&&t(Gg,{one:a,href:s?we(e.id):_o([a])}),o.length>0&&t("a",{class:"button icon-button",href:_o(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(se,{name:"cross"})})]}),g=Kn(n),b=s?.values??t(Ad,{run:e,one:n},`${i.state} ${g??""}`);if(!l||!c||!Et(n)){let w=t(A,{title:u,actions:f,children:[b,t(V,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),g&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(Y,{id:g})]}),n.why&&t(M,{cause:n.cause,text:n.why,job:C(e)})]})]});return g?t(Qg,{id:g,caller:{name:d,values:b},others:o,children:w},g):w}let y={run:e.id,task:i.name,shard:l.shard,attempt:c.number},v=o.length===0&&!s?k("line"):"";return t(Sd,{attempt:y,job:C(e),searchesJob:ys(e),running:!c.outcome,title:u,actions:f,line:v,children:b},v)}function Zg({one:{name:e,attempt:n}}){return n?.call?.executor?t(re,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Xg(){let e=new AbortController,n=new MutationObserver(Co);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return Co(),()=>e.abort()}function Nd({run:e,shown:n,newer:o}){let s=k("line");return de(()=>s?Xg():void 0,[s]),t(h,{children:[n.map(a=>t(Zg,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(Od,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}p();function jd({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function Yg({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(F(e.started_at)),s(F(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:We(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function eb({attempt:e}){if(!e?.started_at)return[];let n=F(e.started_at);return[{from:n,to:F(e.ended_at)||(e.outcome?n:1/0)}]}function tb({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var nb=24,oi=100;function ob(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=ye(()=>s(e),[e]),i=a.length>oi?s(e.slice(n,o+1)).slice(0,oi):a,l=S(i.length>0&&!qe()?R("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function ws(e,n,o){let s=o&&t(Qi,{href:$({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function $d({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=_([0,oi]),m=Ct((w,L)=>c([w,L]),[]),d=ob(o,i,l),u=ye(()=>n.flatMap(eb),[n]),f=ye(()=>wd(u,e.retries??0),[u,e.retries]),g={offsetOf:f,length:Math.max(f(F(e.ended_at)||Lo.value),1)},b=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:ne(g.length)})]}),y=ye(()=>n.some(({attempt:w})=>w?.call),[n]),v=[{...ws(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:L})=>al(w,L?.number),cell:w=>t("a",{href:_o([w]),onClick:Co,"aria-current":a.includes(w)||void 0,children:t(an,{name:w.name,number:w.attempt?.number})})},{...ws(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(O,{state:w})},{...ws(y?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:y?190:100,show:"minor",cell:({attempt:w,shard:L})=>w?.call?.executor&&!qe(e.namespace)?t("a",{href:R("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(Bt,{names:[d.get(w?.node??"")??(w?.node===L?.attempt.node?L?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:b||void 0,cell:w=>t(Yg,{one:w,axis:g})},{...ws(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(Ce,{}):t(st,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let L=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if(L)return t(jd,{progress:L});let J=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),W=tb(w);return t(h,{children:[J&&t(Y,{id:J})," ",(W||!J)&&t(M,{cause:w.cause,text:W,job:C(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(Ho,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>Et(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:Co,href:_o([...a.slice(0,ni-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(se,{name:"split"})})}];return t(B,{label:r(`Attempts
尝试`),tall:n.length<=nb,columns:v,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}p();var ri=["state","shard","duration","start","node"],rb=10,ks=({task:e})=>e.shards>1,vs=e=>e.length>rb||e.some(ks);function sb(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var ab=new Intl.Collator("en",{numeric:!0});function ib(e,n,o){let s=ke(),a=n==="node"?[...new Set(e.map(o))].sort(ab.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>$t(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-Sn(m,s):0,start:({attempt:m})=>F(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function Fd(e,{state:n,task:o,words:s,order:a}){let i=Fo(s),l=sb(e),c=d=>`${d.name} ${d.shard&&ks(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||Yn(c(d),i));return ib(m,a,l)}function xs(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:$t(s);return[...n].sort(([s],[a])=>o(s)-o(a))}H(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var lb={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function cb({tries:e,order:n,rows:o}){return t(he,{children:[t(Rt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:xs(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>z($({sort:s.currentTarget.value})),children:ri.map(s=>t("option",{value:s,children:r(lb[s])},s))}),t(De,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function Ed({run:e,tries:n,shown:o}){let s=vs(n),[a,i,l]=[k("state"),k("of"),k("q")],c=ri.find(g=>g===k("sort"))??(s?"state":"shard"),m=ye(()=>Fd(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=te(null),u=JSON.stringify([a,i,l,c]),f=te(u);return be(()=>{f.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),f.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(cb,{tries:n,order:c,rows:m.length}),t($d,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}p();var Dd=e=>n=>n.id!==e.id&&z(we(n.id));async function mb(e,n,o){try{return t(jn,{...await Lt(e.id,n,o)})}catch(s){if(oe(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await er(e.id,{...n,mark_unstarted:!0}).then(Fs,()=>"");if(!a)throw s;return t(T,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function db({run:{tasks:e=[],cancelling:n,owed:o=[]}}){let s=["failed","cancelled","upstream_failed","skipped"].flatMap(i=>e.filter(l=>l.state===i&&(i==="skipped"?o.includes(l.name):l.wait_driver!=="approval")));if(s.length===0)return null;let a=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":a,children:[a,t("div",{class:"spaced",children:[s.slice(0,On).map(({name:i,shards:l,state:c})=>t(Oe,{name:"done",value:i,label:l<=1?i:c==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:i}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:i,n:l})},i)),s.length>On&&r(`and {n} more
另有 {n} 项`,{n:s.length-On})]}),s.some(i=>i.wait_driver==="job")&&t(Oe,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var ub=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Id({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=at(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(T,{tone:"warn",children:[t($s,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function si(e,n){let o=dl(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[q(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>mb(e,a(c),c),l=async c=>(await Lt(e.id,a(c),c)).start().then(Dd(e));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(h,{children:[t(ul,{}),n?t($s,{jobs:e.changed_jobs??[]}):t(Id,{run:e}),s.length>0&&t(ae,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(db,{run:e}),t(ut,{dryRun:i})]}),targets:o?[{...An(e,""),perform:l}]:[]}}var Md=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:ub(e),targets:at(e)&&e.current_version?[An(e,"/update")]:[]});function Jd(e){let n=e.tasks?.filter(c=>c.failed>0&&!c.marked_done)??[],o=c=>at(e)?void 0:Lt(e.id,{},c).catch(()=>{}),s=c=>!!c?.keep&&!c.mark_done,a=async c=>{let{questions:m=[],options:d,effect:u}=await o(c)??{},f=t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)});return t(jn,{questions:m,effect:m.length===0||s(d)?f:u})},i=async c=>{let m=await o(c);if(m?.questions.length&&!s(m.options))return m.start().then(Dd(e));let d=q(c,"task"),u=n.find(({name:b})=>b===d)?.items,f=St(c,"shards").map(b=>{let y=/^\d+$/.test(b)?Number(b):u?.find(({name:v})=>v===b)?.shard;if(y===void 0)throw new fe(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:d,shard:b}));return y}),g=s(m?.options)||c.has("anyway");return I("POST",pe(e.id,`/tasks/${encodeURIComponent(d)}/retry`),{shards:f,keep:g})},l=n.some(c=>c.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",override:{reason:"needs_answer",label:r(`Keep what has succeeded, and retry the shards anyway
保留已成功的部分，仍然重试这些分片`)},body:t(h,{children:[t(Id,{run:e}),t(ae,{name:"task",label:r(`Task
任务`),options:n.map(({name:c})=>[c,c])}),l&&t(K,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)}),t(ut,{dryRun:a})]}),targets:n.length>0&&(e.tasks_total>1||l)?[{...An(e,""),perform:i}]:[]}}p();var ai=4;function Bd({tries:e,task:n}){let o=ue.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[xs(e).map(([a,i],l)=>t(h,{children:[l>0&&o,t("a",{class:We(a).tone,href:$({state:a,of:n?.name,q:null,view:null}),"aria-current":k("state")===a&&k("of")===(n?.name??"")||void 0,children:[N(i)," ",j(a)]})]},a)),s>0&&`${o}${N(s)} ${j("not_started")}`]})}function qd({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&ks(a)).map(({task:a})=>a))],o=n.sort((a,i)=>$t(a.state)-$t(i.state)).slice(0,ai),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Bd,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Bd,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?ne(je(a.duration)):a.started_at&&t(st,{run:a})})]},a.name)),n.length>ai&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-ai})})]})}var ii=20;function pb({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,ii).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(P,{at:s,job:C(e)}):r(`none yet
暂无`)]},o)),n.length>ii&&r(`and {n} more
另有 {n} 项`,{n:n.length-ii})]})}function fb({run:e}){let n=C(e);return t(re,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),ys(e)&&t("a",{href:Ne(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),j(e.trigger)],[r(`Started by
发起者`),e.started_by&&no(e)],[r(`Requested by
请求人`),e.requested_by?.map(Fe).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&Ba(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(Y,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(P,{at:rn(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(P,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(P,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(pb,{run:e})],[r(`Started
开始时间`),t(P,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(st,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${N(e.tasks_done)} / ${N(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(Bt,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(gt,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function hb({run:e}){let n=pe(e.id,"/why",{lang:ue.value}),o=S(qe(e.namespace)?null:n,{on:["run"],run:e.id,every:at(e)?2e3:void 0}).data;if(!o?.cause||at(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&qa(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=ue.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(T,{tone:We(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(M,{cause:a?void 0:o.cause,text:o.cause.text,job:C(e),frame:s?Hi:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(zn,{why:o,job:C(e)})]}),t(Vi,{of:e,job:C(e)})]})}function gb({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(T,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Fe(s.by)}):r(`Marked as done
标记为完成`)}),t(P,{at:s?.at,job:C(e)})]},o))})}function bb({part:{tasks:e,only:n,source_run_id:o}}){let s={tasks:e.join(", ")};return t(T,{tone:"info",children:[n?r(`This is a partial run of only {tasks}.
这是部分运行，只包含 {tasks}。`,s):r(`This is a partial run of {tasks} and the tasks that follow.
这是部分运行，包含 {tasks} 及其后的任务。`,s)," ",o&&t(h,{children:[r(`The results of omitted tasks come from this run:
未包含的任务的结果取自运行`)," ",t(Y,{id:o})]})]})}function yb({run:e,task:n}){let o=S(Q(C(e))).data;return o?t(E,{action:Yr(o,n,e)}):null}function wb({run:e}){let n=ye(()=>gs(e),[e]),{shown:o,newer:s}=Ld(e,n),a=k("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(h,{children:[e.state==="succeeded"&&ys(e)&&t(yb,{run:e,task:o[0]?.task.name}),t(Ge,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>z($({view:c}))})]});return t(h,{children:[t(fb,{run:e}),e.late_result&&t(T,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.part&&t(bb,{part:e.part}),e.side&&t(T,{tone:"info",children:Wa()}),t(gb,{run:e}),t(hb,{run:e}),qe(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(T,{tone:"warn",children:t(qt,{of:e,job:C(e)})}),t(ds,{run:e}),t(A,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[vs(n)&&t(qd,{tries:n}),a==="graph"?t(rs,{tasks:e.tasks?.map($a)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>$({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(Ed,{run:e,tries:n,shown:o})]}),t(Nd,{run:e,shown:o,newer:s})]})}function kb({id:e}){let n=S(pe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&at(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(D,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:G(C(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(h,{children:[t(rt,{id:C(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:Z(o&&C(o)),aside:o&&t(za,{run:o}),actions:o&&!o.archived&&t(h,{children:[!o.command&&t(h,{children:[t(E,{primary:!0,action:si(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(E,{action:si(o,!1)}),t(E,{action:Jd(o)}),t(E,{action:Md(o)})]}),t(E,{action:Go([o])})]}),children:[t(X,{of:n,children:s=>t(wb,{run:s},ue.value)}),n.error?.status===404&&!qe()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}p();var zd=({job:e},n)=>Ne(C(e),"trends",{range:k("range"),task:n}),vb=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:zd(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(wo,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:zd(e),title:C(e.job),children:t($e,{id:C(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(Ft,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(Ft,{of:e.usual})}];function xb({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(T,{tone:"warn",children:a.join(" ")}):null}function Tb(){let e=R("/v1/slowdowns",{...Ke(),...is(Z())}),n=S(e,{every:5*jo}),o=n.data;return t(D,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(he,{children:[t(bt,{}),t(ls,{})]}),t(le,{of:n}),t(ve,{of:o}),o&&t(xb,{report:o}),(o??!n.error)&&t(B,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:vb(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${C(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(ss,{})]})}p();var li=["waiting","running"];function Cb(){let e=li.filter(n=>n===k("state"));return t(D,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(he,{children:[t(bt,{}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:li})]}),t(ml,{main:!0,answer:il({...Ke(),limit:ll}),states:e.length>0?e:li})]})}export{jp as Apply,Ip as Audit,Hp as Autoscale,ef as Calendar,Yp as Calendars,Gp as Cron,tp as Edit,df as Events,xu as Executors,hf as Failures,zh as Job,og as Ledger,fg as MyJobs,Pg as Node,Tg as Nodes,rf as Pool,of as Pools,wp as Receivers,kb as Run,lg as Runs,op as Secrets,Cp as Silences,Tb as Slowdowns,Cb as Tasks,pp as Tokens,Zd as bulkRetry};
