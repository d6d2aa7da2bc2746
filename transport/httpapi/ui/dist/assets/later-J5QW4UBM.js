import{$ as V,$a as pt,$b as be,A as oi,Aa as Wn,Ab as _i,B as fn,Ba as hi,Bb as D,C as ri,Ca as gi,Cb as Si,D as Me,Da as bi,Db as Ft,E as dt,Ea as yi,Eb as Pi,F as rs,Fa as $t,Fb as Ri,G as Ae,Ga as wi,Gb as Ai,H as et,Ha as vi,Hb as Li,I as si,Ia as Co,Ib as en,J as X,Ja as Be,Ka as _o,Kb as xn,L as E,M as P,Ma as ls,Mb as Lo,N as B,Na as R,O as ai,Oa as So,P as k,Pa as Po,Pb as xe,Q as ae,Qb as Tn,R as Pe,Rb as I,S as K,Sb as No,T as ne,Ta as ki,Tb as Ni,U as ut,Ua as Gt,V as We,Va as me,Vb as Oi,Wa as Tt,Wb as Oo,X as xo,Xa as He,Y as $,Ya as je,Za as Hn,Zb as Ue,_ as Ut,_a as xi,_b as ji,a as Ye,aa as ii,ab as Ve,ac as $i,b as Ie,ba as hn,bb as Qt,bc as lt,c as Ce,ca as gn,cb as Zt,cc as Ei,d as bo,db as Ti,dc as jo,e as mt,ea as C,eb as Xt,ec as Fi,f as he,fb as Z,fc as ms,g as yo,ga as ss,gb as Ct,gc as Cn,hb as j,hc as $o,i as Za,ia as li,ib as ke,ic as Di,j as Xa,ja as ci,jb as S,jc as Ii,k as Ya,ka as z,kb as wn,kc as Mi,l as ei,la as Je,lb as Le,lc as Eo,ma as ge,mb as vn,mc as Ji,na as as,nb as tt,nc as Bi,oa as is,ob as Ro,oc as qi,pa as Kt,pb as cs,pc as zi,q as pn,qa as xt,qb as ee,qc as tn,r as ti,ra as bn,rb as Et,rc as Wi,s as wo,sa as yn,sb as kn,sc as Hi,ta as mi,tb as nt,tc as Vi,u as t,ua as di,ub as Yt,uc as Ui,v as se,va as ui,vb as Ci,w as vo,wa as pi,wb as ft,wc as Dt,xa as zn,xb as Ne,y as ko,ya as fi,yb as Vn,z as ni,za as To,zb as Ao}from"./chunk-YUQAO5SL.js";import{$ as te,A as N,B as T,C as Te,D as U,E as _,F as Y,G as De,H as fe,I as Re,J as dn,K as qn,L as ts,M as Ot,N as ns,O as jt,P as Ga,S as un,T as y,U as kt,V as _e,W as O,X as H,Y as Se,_ as ve,b as h,ba as Qa,d as Wa,da as go,ea as os,fa as F,g as x,h as ce,i as ue,j as Q,k as pe,l as vt,n as ho,o as Ha,q as Va,r as Ua,t as Ka,u as W,v as re,y as L,z as r}from"./chunk-L2YPUMJF.js";import{a as Sd,b as Pd}from"./chunk-SQE76S5B.js";var Tc=Sd((fS,xc)=>{"use strict";var zt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Hp=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Ks=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(zt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(Hp,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let f=u.shift(),g=parseInt(f);if(isNaN(g)||g===0)p.fg=p.bg=null,p.decorations=[];else if(g===1)p.addDecoration("bold");else if(g===2)p.addDecoration("dim");else if(g===3)p.addDecoration("italic");else if(g===4)p.addDecoration("underline");else if(g===5)p.addDecoration("blink");else if(g===7)p.addDecoration("reverse");else if(g===8)p.addDecoration("hidden");else if(g===9)p.addDecoration("strikethrough");else if(g===21)p.removeDecoration("bold");else if(g===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(g===23)p.removeDecoration("italic");else if(g===24)p.removeDecoration("underline");else if(g===25)p.removeDecoration("blink");else if(g===27)p.removeDecoration("reverse");else if(g===28)p.removeDecoration("hidden");else if(g===29)p.removeDecoration("strikethrough");else if(g===39)p.fg=null;else if(g===49)p.bg=null;else if(g>=30&&g<38)p.fg=zt[0][g%10][i];else if(g>=90&&g<98)p.fg=zt[1][g%10][i];else if(g>=40&&g<48)p.bg=zt[0][g%10][i];else if(g>=100&&g<108)p.bg=zt[1][g%10][i];else if(g===38||g===48){let b=g===38;if(u.length>=1){let v=u.shift();if(v==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),b?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let A=w>=16?"ansi-palette-"+w:zt[w>7?1:0][w%8].class;b?p.fg=A:p.bg=A}}else if(v==="2"&&u.length>=3){let w=parseInt(u.shift()),A=parseInt(u.shift()),M=parseInt(u.shift());if(w>=0&&w<=255&&A>=0&&A<=255&&M>=0&&M<=255){let J=w+", "+A+", "+M;a?b?(p.fg="ansi-truecolor",p.fg_truecolor=J):(p.bg="ansi-truecolor",p.bg_truecolor=J):b?p.fg=J:p.bg=J}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let f=[],g=[],b={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=zt[0][7][i?"class":"color"]),a.bg||(a.bg=zt[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=f=>{let g=[],b;for(b in f)f.hasOwnProperty(b)&&g.push("data-"+b+'="'+this.escapeForHtml(f[b])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};xc.exports=Ks});var ot=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),Ke=(e=[],n)=>e.filter((o,s)=>s!==n),Un=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function It(e,n=[]){let o=n.find(s=>/[,，]/.test(s)&&e.includes(s));return o?e.split(o).flatMap((s,a)=>[...a>0?[o]:[],...It(s,n)]):e.split(/[,，]/).map(s=>s.trim()).filter(Boolean)}var ht=e=>typeof e=="object"&&e!==null&&Object.getPrototypeOf(e)===Object.prototype;function us(e){let n=o=>Object.fromEntries(Object.entries(o).sort(([s],[a])=>s<a?-1:1));return JSON.stringify(e??null,(o,s)=>ht(s)?n(s):s)}var rt=(e,n)=>us(e)===us(n),Ki=new Set(["tasks","params","receivers","files","pools"]),Gi=new Set("add after approvers at depends_on holidays mention mute on one_of overlap_by shared_with to values workdays".split(" "));function ds(e,n,o){let s=c=>{let m=new Map;return c.map(d=>{let u=us(Ki.has(e)&&ht(d)?d.name:d),p=(m.get(u)??0)+1;return m.set(u,p),`${p} ${u}`})},[a,i]=[s(n),s(o)],l=!Ki.has(e)&&!Gi.has(e)&&a.length===i.length&&i.filter((c,m)=>c!==a[m]).length===1;return new Map((l?a:i).map((c,m)=>[c,o[m]]))}function Rd(e,n,o){let s=i=>[...i.keys()].filter(l=>!e.has(l)).sort(),a=([i,l])=>!(n.has(i)&&o.has(i))&&!rt(n.get(i),l)&&!rt(o.get(i),l);return!rt(s(n),s(o))&&[...e].some(a)}function Fo(e,n,o){let s=[],a=(l,c,m,d,u)=>{let[p,f,g]=[ds(c,m,m),ds(c,m,d),ds(c,m,u)];if(Rd(p,f,g))return;let b=[...new Set([...g.keys(),...f.keys()])].flatMap((v,w)=>{let A=f.get(v)??g.get(v),M=ht(A)&&typeof A.name=="string"?A.name:w+1,J=i(`${l} ${M}`,"",p.get(v),f.get(v),g.get(v));return J===void 0?[]:[J]});return b.length===0&&d.length>0&&u.length>0?void 0:b},i=(l,c,m,d,u)=>{if(rt(d,m))return u;if(rt(u,m)||rt(u,d))return d;let p=[m,d,u].filter(f=>f!==void 0);if(p.every(ht)&&(c!==""||d&&u)){let f=[...new Set(p.flatMap(Object.keys))],g=(v,w)=>ht(v)&&Object.hasOwn(v,w)?v[w]:void 0,b=v=>i(`${l} ${v}`,v,g(m,v),g(d,v),g(u,v));return Object.fromEntries(f.map(v=>[v,b(v)]).filter(([,v])=>v!==void 0))}if(p.every(Array.isArray)&&(Gi.has(c)||p.flat().every(ht))){let f=b=>b??[],g=a(l,c,f(m),f(d),f(u));if(g)return g}return s.push(l.trim()),d};return{merged:i("","",e,n,o),overlaps:s}}W(["off","已关闭"]);function le(e,n){let[o]=x(()=>e);return s=>rt(n(s),n(o))?o:s}var _t=Ha(0);function Xi(e){ue(()=>{if(e)return _t.value++,()=>{_t.value--}},[e])}function q(e){let{label:n,value:o,onChange:s,error:a,hint:i=a,rows:l,wide:c,masked:m,type:d="text",...u}=e,p=ho(),f=le(o,A=>A?.replace(/\r\n?/g,`
`)??""),[g]=x(/[\r\n]/.test(o??"")),b=l??(g?1:void 0),v=a!==void 0;Xi(v);let w={...u,id:p,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":v,"aria-describedby":i&&`${p}-hint`,onInput:A=>s(f(A.currentTarget.value))};return t("div",{class:c??b?"field wide":"field",children:[t("label",{for:p,children:n}),b?t("textarea",{...w,class:"mono",rows:Math.min(20,Math.max(b,w.value.split(`
`).length))}):t("input",{...w,type:d,class:m?"masked":void 0}),i&&t("small",{id:`${p}-hint`,children:i})]})}function _n({value:e,onChange:n,...o}){let[s=[]]=x(e),[a,i]=x(s.join(", ")),l=le(e,(m=[])=>m);return t(q,{...o,value:a,onChange:m=>{i(m),n(l(It(m,s)))}})}function Do({value:e,onChange:n,hint:o,...s}){let[a,i]=x(e?.toString()??""),l=d=>/^\s*\d{0,15}\s*$/.test(d),c=d=>{i(d),l(d)&&n(d.trim()?Number(d):void 0)},m=l(a)?void 0:r(`Enter a whole number.
请输入整数。`);return t(q,{...s,inputMode:"numeric",error:m,hint:m??o,value:a,onChange:c})}var Sn=({spec:e,change:n,stored:o})=>t(h,{children:[t(q,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(q,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!!o,value:e.namespace,onChange:s=>n({namespace:s})})]});function qe({label:e,name:n,value:o,options:s,onChange:a}){let[i]=x(o),l=[...new Set([i,o])].filter(m=>!Object.hasOwn(s,m)),c=[...Object.entries(s),...l.map(m=>[m,m])];return t(ge,{label:e,name:n,value:o,options:c,onChange:m=>a(m.currentTarget.value)})}function ze({label:e,checked:n=!1,onChange:o}){return t(Je,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function ps({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}function Mt({label:e,options:n,value:o,onChange:s}){let a=le(o,(i=[])=>i.toSorted());return t(ps,{label:e,children:n.map(([i,l],c)=>t(ze,{label:l,checked:o?.includes(i),onChange:m=>s(a(Un(o,i,m)))},c))})}var Io=e=>Qt(`2024-01-0${e+1}`,{weekday:"short"}),Qi=[86400,3600,60,1];function Zi(e,n){return/^\s*(\d+\.?\d*|\.\d+)?\s*$/.test(e)?Number(e)?`${(Number(e)*n).toFixed(3)}s`:"":ci(e)}function nn({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=x(()=>{let f=Ae(o??"")/1e3,g=f?Qi.find(b=>f%b===0)??1:60;return{amount:f?String(f/g):"",unit:g}}),m=le(o,(f="")=>Math.round(Ae(f))||0),d=(f,g)=>{c({amount:f,unit:g});let b=Zi(f,g);b!==void 0&&a(m(b||void 0))},u=Zi(i,l)===void 0;Xi(u);let p=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{inputMode:"decimal",autocomplete:"off",name:n,"aria-invalid":u,"aria-label":e,placeholder:s,value:i,onInput:f=>d(f.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:f=>d(i,Number(f.currentTarget.value)),children:Qi.map((f,g)=>t("option",{value:f,children:p[g]},f))})]}),u&&t("small",{children:r(`Enter a number, and choose its unit.
请输入数字，并选择单位。`)})]})}function Kn({of:e}){if(e instanceof ve&&e.diagnostics.length===0)return t(k,{tone:"bad",children:e.message});let n=e instanceof ve?e.diagnostics:e;return t(h,{children:[...new Map(n.map(({summary:o,detail:s,warning:a})=>[s||o,a]))].map(([o,s])=>t(k,{tone:s?"warn":"bad",children:t("span",{lang:"en",children:o})},o))})}function ye({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(Kn,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}var Mo="(form)",St="(redacted)",Yi=(e,n)=>e==="pool"?{kind:e,name:n}:{kind:e,...Te(n)},Jo=(e,n)=>e.name===n.name&&e.namespace===n.namespace,el=({kind:e,namespace:n,name:o})=>_(`/v1/${e}s/${encodeURIComponent(o)}/definition`,{namespace:n});function Gn(e,n){let{jobs:o,receivers:s=[],pools:a=[],calendars:i=[],defaults:l=[],executor_apps:c=[]}=e;return[o,s,a,i,l,c].flat().length===1?e[`${n}s`]?.[0]:void 0}async function Bo(e,n,o){let s=Gn(await F("POST",_("/v1/parse",{namespace:o}),{files:[n]}),e);if(!s)throw new ve(r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`),400);return s}async function qo(e,n,o){return(await F("POST","/v1/print",{[e]:n,json:o.name?.endsWith(".json")})).text??""}function tl({jobs:e,pools:n=[],receivers:o=[],declared:s=[]},a){return{job:e.map(({job:l,action:c})=>({...l,created:c==="create"})),pool:n,receiver:o,calendar:s.filter(({kind:l})=>l==="calendar")}[a.kind].some(l=>Jo(l,a)&&l.created)}var zo=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");function Qn(e=""){if(e==="command")return[{name:"command",label:r(`Program
程序`),required:!0}];if(e==="pagerduty")return[{name:"routing_key",label:r(`Routing key
路由密钥`),masked:!0,required:!0}];if(e==="email")return[{name:"server",label:r(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0},{name:"from",label:r(`Sender
发件人`),required:!0},{name:"to",label:r(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0},{name:"username",label:r(`User name
用户名`)},{name:"password",label:r(`Password
密码`),masked:!0}];let n={name:"url",label:r(`Webhook URL
Webhook 地址`),required:!0};return["dingtalk","feishu","webhook"].includes(e)?[n,{name:"secret",label:r(`Signing secret
签名密钥`),masked:!0}]:[n]}function Wo(e,n){return e==="to"?It(n):e==="secret"||e==="password"?zo(n):n.trim()}var fs=()=>({failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)}),hs=()=>({...fs(),slow:r(`A run is slow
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
其他接收方发送失败`)});function Ad({of:e,spec:n,change:o,stored:s}){let{name:a,label:i,required:l,masked:c,placeholder:m}=e,d=n[a],[u,p]=x(typeof d=="string"&&d!==St?d:"");if(a==="to")return t(_n,{label:i,name:a,wide:!0,value:n.to,onChange:b=>o({to:b})});let f=s?.content.receivers?.[0]?.[a]===St,g=b=>{p(b),o({[a]:Wo(a,b)||(f?St:void 0)})};return t(h,{children:[t(q,{label:i,name:a,wide:a==="url",masked:c&&!u.startsWith("${"),placeholder:m,hint:d===St?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):void 0,value:u,onChange:g}),f&&!l&&!u&&t(ze,{label:r(`Remove the stored value
移除已存储的值`),checked:!d,onChange:b=>o({[a]:b?void 0:St})})]})}function Ld({spec:e,change:n,stored:o}){let s=new Set([...o?.accepts??Object.keys(hs()),...e.on??[]]),a=le(e.language,(i="en")=>i);return t(P,{title:r(`Events
事件`),children:t(ye,{title:r(`Events
事件`),children:[t("div",{class:"wide",children:t(ze,{label:r(`Send only the events that jobs add
仅发送作业自行添加的事件`),checked:e.onlyAdded,onChange:i=>n({onlyAdded:i})})}),!e.onlyAdded&&t(Mt,{label:r(`Send a message when:
在以下情况发送消息：`),options:Object.entries(hs()).filter(([i])=>s.has(i)),value:e.on,onChange:i=>n({on:i})}),t(qe,{label:r(`Language of the messages
消息语言`),name:"language",value:e.language??"en",options:{en:"English",zh:"中文"},onChange:i=>n({language:a(i)})})]})})}var Nd=e=>t(h,{children:[t(k,{tone:"info",children:r(`If a job file defines this receiver, applying that file undoes the edit.
如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(P,{title:r(`Destination
发送目标`),children:t(ye,{title:r(`Destination
发送目标`),children:[t(Sn,{...e}),Qn(e.spec.kind).map(n=>t(Ad,{...e,of:n},n.name))]})}),!e.spec.every&&t(Ld,{...e})]}),Zn={name:"receiver",title:e=>r(`Edit receiver {name}
编辑接收方 {name}`,{name:e}),page:({namespace:e})=>_("/ui/receivers",{ns:e}),requires:({namespace:e,every:n,all_namespaces:o})=>n||o?{to:"administer"}:{to:"apply",namespace:e},blank:()=>({}),Fields:Nd,toForm:e=>({...e,onlyAdded:!e.on?.length}),useResult:({on:e,onlyAdded:n})=>({finish:({onlyAdded:o,...s})=>o?{...s,on:[]}:s,incomplete:n||e?.length?"":r(`Choose at least one event, or send only the events that jobs add.
请至少选择一个事件，或选择仅发送作业自行添加的事件。`)}),hasSecrets:!0};function Xn({from:e,to:n,name:o,yearly:s}){return[[e,n].filter(Boolean).map(i=>s?i?.slice(5):i).join(".."),o].filter(Boolean).join(" ")}var nl=1972;function Od(e){let[,n="",o,s]=/^(\S+?)(?: ?\.\. ?(\S+))?(?:\s+(.*))?$/s.exec(e)??[];return/^\d\d-\d\d$/.test(n)?{from:`${nl}-${n}`,to:o&&`${nl+ +(o<n)}-${o}`,name:s,yearly:!0}:{from:n,to:o,name:s}}function ol(e,n){let o=new Map(n.map(a=>[Xn(a),a]));return e.split(`
`).map(a=>a.trim()).filter(Boolean).map(a=>o.get(a)??Od(a))}var gs=({nth:e})=>!!e,rl=(e=[])=>e.flatMap(n=>gs(n)?[]:Xn(n)).join(`
`);function sl({value:e,onChange:n,...o}){let[s=[]]=x(e),[a,i]=x(rl(e)),l=le(e,rl),c=s.filter(gs),m=u=>{i(u);let p=s.filter(f=>!gs(f));n(l([...c,...ol(u,p)]))},d=[r(`One per line: 2030-10-03, 2030-10-01..2030-10-07, or 12-25 for every year. A name may follow.
每行一项：2030-10-03、2030-10-01..2030-10-07，或表示每年的 12-25。后面可以加上名称。`),c.length>0&&r(`Yearly rules that only the job file shows: {n}.
另有 {n} 条每年重复的规则，仅在作业文件中显示。`,{n:c.length})];return t(q,{...o,rows:4,hint:d.filter(Boolean).join(" "),value:a,onChange:m})}var il=["mon","tue","wed","thu","fri","sat","sun"],al=(e=["sat","sun"])=>il.filter(n=>e.includes(n));function jd(e){let{spec:n,change:o}=e,s=le(n.weekend,al);return t(P,{title:r(`Working days and holidays
工作日和假日`),children:t(ye,{title:r(`Working days and holidays
工作日和假日`),children:[t(Sn,{...e}),t(q,{label:r(`Country
国家或地区`),name:"country",placeholder:"DE-BY",hint:r(`Optional. Its public holidays are days off.
可选。该国的法定假日为休息日。`),value:n.country,onChange:a=>o({country:a})}),t(Mt,{label:r(`Weekend
周末`),options:il.map((a,i)=>[a,Io(i)]),value:al(n.weekend),onChange:(a=[])=>o({weekend:s(a.length>0?a:["none"])})}),t(sl,{label:r(`Holidays
假日`),name:"holidays",value:n.holidays,onChange:a=>o({holidays:a})}),t(sl,{label:r(`Working days that override all days off
调休工作日（优先于所有休息日）`),name:"workdays",value:n.workdays,onChange:a=>o({workdays:a})})]})})}var ll={name:"calendar",title:e=>e?r(`Edit calendar {name}
编辑日历 {name}`,{name:e}):r(`New calendar
新建日历`),page:e=>jt(T({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:mt()}),Fields:jd,useResult:({name:e})=>({finish:n=>n,incomplete:e?"":r(`Enter a name.
请输入名称。`)})};var $d=({spec:e,change:n,stored:o})=>t(P,{title:r(`Pool
资源池`),children:t(ye,{title:r(`Pool
资源池`),children:[t(q,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(Do,{label:r(`Limit
上限`),name:"limit",hint:r(`The number of units. A task takes one, unless it asks for more.
资源池的单位数。每个任务占用一个单位，除非它申请更多。`),value:e.limit,onChange:s=>n({limit:s})})]})}),cl={name:"pool",title:e=>e?r(`Edit pool {name}
编辑资源池 {name}`,{name:e}):r(`New pool
新建资源池`),page:({name:e})=>Ot(e),requires:()=>({to:"administer"}),blank:()=>({limit:1}),Fields:$d,useResult:({name:e,limit:n})=>({finish:o=>o,incomplete:e&&n?"":r(`Enter a name and a limit.
请输入名称和上限。`)})};var gt=({children:e})=>t(me,{children:[t(xi,{}),e]}),st=()=>({namespace:Hn()||"*"}),Pn=()=>t(z,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Hn()||bo(),required:!0}),Rn=({id:e})=>t("strong",{class:"name",title:e,children:t(Le,{id:e})}),bt=(e,n)=>({title:r(`Actions
操作`),head:t(No,{children:r(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:[n?.(o),e(o).map(s=>t($,{action:s},s.verb))]})});function Ed(){let[e,n]=x("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(h,{children:[t(ge,{name:"kind",label:r(`Type
类型`),options:Object.entries(o),value:e,onChange:s=>n(s.currentTarget.value)}),Qn(e).map(({masked:s,...a})=>t(z,{...a,class:s?"masked":void 0,spellcheck:!1},`${e} ${a.name}`))]})}async function Fd(e,n=V(e,"namespace").trim()){let[o,s]=[V(e,"name").trim().normalize(),V(e,"kind")],a=Object.fromEntries(Qn(s).map(c=>[c.name,Wo(c.name,V(e,c.name))])),i={namespace:n.normalize()||"default",name:o},l={jobs:[],receivers:[{...a,...i,kind:s}],edits:[{...i,kind:"receiver",revision:""}]};await F("PUT","/v1/jobs",l)}var Ho=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(h,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(z,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(Pn,{}),t(Ed,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Fd(n,e)}]});function yt(e,n){let o={},s={...e.parked};for(let a of Object.keys(n)){let i=e[a]??s[a];[o[a],s[a]]=n[a]?[i,void 0]:[void 0,i]}return{...o,parked:s}}function ml(e){let n=o=>({...o,parked:void 0});return{...n(e),params:e.params?.map(n),schedules:e.schedules?.map(n),tasks:e.tasks?.map(n)}}function Vo(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function dl({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}var bs=({parked:e},n)=>n??e?.timezone??"UTC";function ul(e,n){let o=({timezone:s,parked:a})=>s||n?s:a?.timezone;return{...e,schedules:e.schedules?.map(s=>({...s,timezone:o(s)}))}}function ys(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?Ke(i,n):ot(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var Dd={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Jt=e=>Dd[e||"exec"]??{};function pl(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=Jt(n),m=yt(e,{command:s,args:s&&!a,env:s,user:s,shell:a,script_references:a,http:l,handler:c,container:i,...(e.shards??e.parked?.shards)?.per_executor&&{shards:c&&!(e.handler??e.parked?.handler)?.routing}});return s&&m.command===void 0&&(m.user??=o),l&&(m.http??={url:""}),c&&(m.handler??={app:"",name:""}),i&&(m.container??={image:""}),{...m,driver:n}}var Yn=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function fl(e,n){let o=n==="broadcast",s={...e.handler,routing:o?void 0:n};if(!o&&!e.shards?.per_executor)return{handler:s};let a=yt(e,{shards:o});return{...a,handler:s,shards:o?{...a.shards,per_executor:!0}:void 0}}function hl({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Jt(n).process&&!a?o:s?.url??a?.image??!0)}function gl(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Jt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function ws({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>It(a)[0]===a)?s:void 0}function vs(e){let n=It(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var bl=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function Uo({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function yl(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:Un(i.add,s,!1),mute:Un(i.mute,s,!1)};return Uo(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function wl({spec:e,change:n,problemsOf:o}){let s=C(_("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a=fs(),i=le(e.receivers,(c=[])=>s.data?.items.map(({spec:{name:m,on:d=[]}})=>{let u=c.find(p=>p.name===m)??{};return Object.keys(a).map(p=>Uo(u,d,p))})),l=({items:c})=>{let m=c.filter(d=>!d.spec.every);return m.length===0?t(B,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:d,kind:u,on:p=[]},accepts:f})=>{let g=Object.entries(a).filter(([v])=>f?.includes(v)??!0),b=e.receivers?.findIndex(v=>v.name===d)??-1;return t(ye,{title:d,problems:o(`receiver ${b}`),children:t(ps,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:d,kind:u}),children:g.map(([v,w])=>t(ze,{label:w,checked:Uo(e.receivers?.[b]??{},p,v),onChange:A=>n({receivers:i(yl(e.receivers,d,p,v,A))})},v))})},d)})};return t(P,{title:r(`Alerts
告警`),actions:t($,{action:Ho(e.namespace)}),children:t(K,{of:s,children:l})})}function ks(e,n){return typeof e=="string"?n(e):Array.isArray(e)?e.map(o=>ks(o,n)):ht(e)?Object.fromEntries(Object.entries(e).map(([o,s])=>[o,ks(s,n)])):e}function vl(e,n,o){let s=(a,i)=>{let l=n[Number(i)];if(!l)return a;let c=o.findIndex(({source:m})=>m===l.source);return`\${expr.${c>=0?c:o.push(l)-1}}`};return ks({...e,exprs:void 0},a=>a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,s))}function kl(e,n,o){let s=[],a=m=>({...m,tasks:m.tasks?.map(d=>vl(d,d.exprs??[],s))}),{merged:i,overlaps:l}=Fo(a(e),a(n),a(o)),c=i.tasks?.map(m=>{let d=[];return{...vl(m,s,d),exprs:d.length>0?d:void 0}});return{merged:{...i,tasks:c},overlaps:l}}function Id(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Md({param:e,fixed:n,change:o}){let s={string:r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)},a=le(e.type,(c="string")=>c),i=le({required:e.required,default:e.default},c=>[!!c.required,c.default??""]),l=c=>{let m=yt(e,{default:!c});o({...m,...i({required:c,default:c?void 0:m.default??""})})};return t(h,{children:[t(q,{label:r(`Parameter name
参数名称`),name:"param",value:e.name,readOnly:n,hint:n?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):Id(e.name),onChange:c=>o({name:c})}),t(qe,{label:r(`Type
类型`),name:"type",value:e.type??"string",options:s,onChange:c=>o({type:a(c)})}),!e.required&&t(q,{label:r(`Default value
默认值`),name:"default",value:e.default,onChange:c=>o({default:c})}),t(q,{label:r(`Description
描述`),name:"param-description",wide:!0,value:e.description,onChange:c=>o({description:c})}),t(ze,{label:r(`Required
必填`),checked:e.required,onChange:l}),t(ze,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:e.sensitive,onChange:c=>o({sensitive:c||void 0})})]})}function xl({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Vo("param",s),default:""}]});return t(P,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(B,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((i,l)=>{let c=bl(e,i.name)&&s.filter(({name:m})=>m===i.name).length===1;return t(ye,{title:`${r(`Parameter
参数`)} ${l+1}`,problems:o(`param ${l}`),onRemove:c?void 0:()=>n({params:Ke(s,l)},!0),children:t(Md,{param:i,fixed:c,change:m=>n({params:ot(s,l,m)})})},l)})]})}var on="label.",Tl=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function Jd({rule:e,change:n}){let o=ho(),s=C("/v1/nodes?per_page=1000").data?.items??[],a=ws(e),[i,l]=x(a?.join(", ")??""),{attribute:c=""}=e,m=c.startsWith(on)?c.slice(on.length):void 0,[d,u]=x(m??""),p=le({operator:e.operator,value:e.value,values:e.values},ws);if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let f=b=>{l(b),n(p(vs(b)))},g=b=>{u(b.trim()),n({attribute:on+b.trim()})};return t(h,{children:[t(qe,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":on,options:{name:r(`Name
名称`),[on]:r(`Label
标签`)},onChange:b=>n({attribute:b===on?on+d:b})}),m!==void 0&&t(q,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:g}),t(q,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:f}),t(Tl,{id:`${o}-keys`,of:s.flatMap(({labels:b})=>Object.keys(b??{}))}),t(Tl,{id:`${o}-values`,of:s.flatMap(({name:b,labels:v})=>m===void 0?b:v?.[m]??[])})]})}function Cl({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...vs("")}]});return t(P,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(ye,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:Ke(e,l)}),children:t(Jd,{rule:i,change:c=>o({constraints:ot(e,l,c)})},e.length)},l)),t(ye,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(ze,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i||void 0})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var Ko=["MON","TUE","WED","THU","FRI","SAT","SUN"],Bd=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function xs({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=Bd.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Ko.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function Ts(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Ko.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var qd=["UTC",...Intl.supportedValuesOf("timeZone")],Cs=()=>({cron:"0 9 * * *",parked:{timezone:Intl.DateTimeFormat().resolvedOptions().timeZone}});function _s({timezone:e,namespace:n=""},o){let{data:s,error:a}=C(o?null:_("/v1/defaults",{per_page:1e3}));if(o)return{zone:e??o.default_timezone,unknown:""};let i=s?.items.find(l=>l.namespace===(n||"default"));return{zone:e??i?.timezone,unknown:s?"":a?.message??r(`Loading…
加载中…`)}}var _l=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function zd({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:re.value,job:e.name,namespace:e.namespace},{data:i}=C(s?_("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),_l(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!_l(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Ti(Date.parse(l),fn(i.timezone))},l))]})}function Wd({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=x(()=>xs(e)),l=le(e.cron,d=>{let u=xs({cron:d});return u.repeat==="cron"?d:Ts(u.repeat,u)}),c=(d,u=s)=>{i({...a,...d,repeat:u});let[p,f]=[u==="interval",u==="at"],g=yt(e,{every:p,from:p,at:f,day_match:!p&&!f}),b=s==="cron"?e.cron:e.parked?.cron,w=p||f?void 0:u==="cron"?b??e.cron??"":l(Ts(u,{...a,...d}));o({...g,cron:w,every:p?g.every??"1h":void 0,parked:{...g.parked,cron:b}})},m={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...(e.at??e.parked?.at)&&{at:r(`At fixed times
在指定时间`)}};return t(h,{children:[t(qe,{label:r(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:d=>c({},d)}),s==="monthly"&&t(q,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:d=>c({day:d})}),["daily","weekly","monthly"].includes(s)&&t(q,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:d=>c({time:d})}),s==="interval"&&t(nn,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:d=>o({every:d})}),s==="cron"&&t(q,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:d=>o({cron:d})}),t(q,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:d=>o({timezone:d||void 0})}),s==="weekly"&&t(Mt,{label:r(`Days of the week
星期`),options:Ko.map((d,u)=>[d,Io(u)]),value:a.days,onChange:(d=[])=>c({days:d})})]})}function Sl({spec:e,change:n,problemsOf:o,inherited:s}){let{schedules:a=[]}=e,i=t("button",{onClick:()=>n({schedules:[...a,Cs()]}),children:r(`Add a schedule
添加计划`)});return t(P,{title:r(`Schedule
计划`),actions:i,children:[a.length===0&&t(B,{children:r(`The job has no schedule.
此作业没有计划。`)}),a.map((l,c)=>t(ye,{title:`${r(`Schedule
计划`)} ${c+1}`,problems:o(`schedule ${c}`),onRemove:()=>n({schedules:Ke(a,c)},!0),children:[t(Wd,{schedule:l,zone:bs(l,s),change:m=>n({schedules:ot(a,c,m)})}),l.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(ut,{of:l.params})]}),l.cron&&t(zd,{spec:e,schedule:l,zone:l.timezone??bs(l,s)})]},c)),t("datalist",{id:"zones",children:qd.map(l=>t("option",{value:l},l))})]})}var Ss=200,Hd=2e3;function de(e,n,o,s="page"){let a=_(e,{...n,page_token:y(s)}),[i,l]=x({list:a,row:0}),c=Math.max(i.list===a?i.row:0,_e("row")),m=Math.min((Math.floor((c+Ss/2)/Ss)+1)*Ss,Hd),d=_(e,{...n,page_token:y(s),per_page:m}),u=C(d,o),p=Q(a);p.current=a;let f=vt((g,b)=>{let v=p.current;l(w=>w.list===v&&b<=w.row?w:{list:v,row:b})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:ss(u.of)!==ss(d),onRange:f,pageParam:s}}function Vd({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),y("page")&&t("a",{href:O({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:O({page:n,row:null}),children:r(`Older
更早`)})]})}function Pl({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function $e({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(h,{children:[t(ae,{of:e}),t(be,{of:e.data}),t(I,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Pl(e,n)}),(s??y(e.pageParam))&&t("div",{class:"card-foot",children:[y(e.pageParam)&&t("a",{href:O({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:O({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function An({list:e,empty:n,...o}){return t(h,{children:[t(ae,{of:e}),t(be,{of:e.data}),t(I,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Pl(e,n)}),t(Vd,{list:e})]})}function Go({namespace:e,name:n}){let o=T({namespace:e,name:n});return t("a",{class:"name",href:_("/ui/executors",{ns:e,app:n}),title:o,children:t(Le,{id:o})})}var Ud=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:U(T(e)),requires:{to:"administer"},perform:()=>F("DELETE",_(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function Kd({app:e}){return e.token_missing?t(R,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(R,{state:"ok"}):t(R,{state:"degraded",children:r(`no executor
没有执行器`)})}var Gd=()=>[{title:r(`App
应用`),cell:e=>t(Go,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(Kd,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>L(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>L(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(D,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(D,{text:e.token_secret})},{...bt(e=>[Ud(e)]),width:90}],Qd=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(D,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>L(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(Go,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:xe,cell:e=>t(S,{at:e.registered_at})}];function Zd(){return t(B,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function Xd(){let e={on:["audit"],every:3e3},n=de("/v1/executor-apps",st(),e),o=de("/v1/executors",{...st(),app:y("app")},e,"executors"),s=y("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===y("app"));return t(E,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(gt,{children:t(je,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!y("page")?t(Zd,{}):t(h,{children:[t($e,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:Gd(),keyOf:T,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(P,{title:r(`Registered executors
已注册的执行器`),children:t($e,{label:r(`Registered executors
已注册的执行器`),list:o,columns:Qd(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var Ps=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function Rl({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:Yn(s)}:[]);return o?.length?t(I,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(D,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(D,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(Go,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ke,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>Ps()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var Rs=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,Yd=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function eu(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function As(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!Rs.test(a)){s+="$${";continue}let l=eu(a,0);if(l<0)return;s+=`\${${tu(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function tu(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:Yd(e)?e:`expr.${n.push({source:e})-1}`}function nu(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!Rs.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!Rs.test(l)?" ":""}${l}}${s}`},"")}function Al(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!Jt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var Ls=e=>({...e,tasks:e.tasks?.map(n=>Al(n,(o,s)=>nu(o,s,n.exprs)))});function Ll(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=Al(o,(i,l)=>As(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}function wt({script:e=!1,error:n,...o}){let s=As(o.value??"",e)===void 0;return t(q,{...o,error:s?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):n})}var Nl=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function ou([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function Ol({task:e,change:n}){let[o,s]=x(()=>Object.entries(e.env??{}).map(ou)),a=le(e.env,(c={})=>c),i=c=>{s(c);let m=c.filter(({name:u,value:p,secret:f})=>u&&(!f||Nl.test(p))),d=Object.fromEntries(m.map(({name:u,value:p,secret:f})=>[u,f?`\${secrets.${p}}`:p]));n({env:a(d)})},l=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(h,{children:[o.map(({name:c,value:m,secret:d,key:u},p)=>{let f=w=>i(ot(o,p,w)),g=d?q:wt,b=c?o.slice(0,p).some(w=>w.name===c):m!=="",v=d&&c!==""&&!Nl.test(m);return t("div",{class:"wide row",children:[t(q,{label:r(`Variable
变量`),name:"env",value:c,error:b?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:w=>f({name:w})}),t(g,{label:d?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:m,error:v?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:w=>f({value:w})}),t(ze,{label:r(`From a secret
取自机密`),checked:d,onChange:w=>f({secret:w})}),t("button",{class:"link",onClick:()=>i(Ke(o,p)),children:r(`Remove
移除`)})]},u)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:l,children:r(`Add an environment variable
添加环境变量`)})})]})}var $l=()=>Ye.value?.as?.[0],Ns=e=>({name:e,driver:"shell",user:$l()}),Qo=({driver:e})=>Jt(e).process;function ru({task:{args:e=[]},change:n}){return t(h,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(wt,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Ke(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function su({task:e,change:n}){let{handler:o,shards:s}=e,a=m=>n({handler:{...o,...m}}),i=Ps(),l=le(o?.routing,m=>Yn({handler:{routing:m}})),c=m=>{let d=fl(e,m);n(m==="broadcast"?d:{...d,handler:{...d.handler,routing:l(m)}})};return s&&!s.per_executor&&delete i.broadcast,t(h,{children:[t(q,{label:r(`App
应用`),name:"app",value:o?.app,onChange:m=>a({app:m})}),t(q,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:m=>a({name:m})}),t(qe,{label:r(`Routing
路由策略`),name:"routing",value:Yn(e),options:i,onChange:c}),t(wt,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:m=>a({params:m})})]})}var El=["bash -euo pipefail","#! line"],jl=(e="")=>El.includes(e)?"":e;function au({task:e,change:n}){let[o,s]=x(jl(e.shell)),a=le(e.shell,jl),i=l=>{s(l),n({shell:a(l||void 0)})};return t(h,{children:[t(q,{label:r(`Shell
解释器`),name:"shell",placeholder:El[0],value:o,onChange:i}),t(wt,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:l=>n({command:l})})]})}function iu({task:e,change:n}){let{http:o,container:s}=e;if(o){let a=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(i=>[i,i]));return t(h,{children:[t(qe,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...a},onChange:i=>n({http:{...o,method:i||void 0}})}),t(wt,{label:"URL",name:"url",wide:!0,value:o.url,onChange:i=>n({http:{...o,url:i}})}),t(wt,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:i=>n({http:{...o,body:i}})}),t(q,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:i=>n({http:{...o,expected_body:i||void 0}})})]})}return e.handler?t(su,{task:e,change:n}):Jt(e.driver).script?t(au,{task:e,change:n}):Qo(e)?t(h,{children:[s&&t(wt,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:a=>n({container:{...s,image:a}})}),t(wt,{name:"command",value:e.command,onChange:a=>n({command:a}),label:r(`Program
程序`),wide:!0}),t(ru,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function lu({task:e,change:n}){let{retry:o}=e,s=a=>{let i=yt(e,{retry:a!==void 0});n(a===void 0?i:{...i,retry:{...i.retry,attempts:a}})};return t(h,{children:[t(nn,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(Do,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",value:o?.attempts,onChange:s}),(o?.attempts??0)>1&&t(nn,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function cu({spec:e,change:n,at:o}){let[s,a]=x(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,f)=>f!==o&&p.name===u),l=u=>{a(u),i(u)&&n(ys(e,o,u))},[c]=x(dl(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(q,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var mu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],du=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:mu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function Fl({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...Ns(Vo("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(P,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(du,{}),s.map((l,c)=>{let m=(p,f)=>n({tasks:ot(s,c,p)},f),d=s.length>1?()=>n(ys(e,c),!0):void 0,u=l.driver||"exec";return t(ye,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(cu,{spec:e,change:n,at:c}),t(qe,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(pl(l,p,$l()))}),Qo(l)&&t(q,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(iu,{task:l,change:m},u),u==="approval"&&t(h,{children:[t(_n,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:p=>m({approvers:p})}),t(ze,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:p=>m({exclude_starter:p||void 0})})]}),Qo(l)&&t(Ol,{task:l,change:m}),s.length>1&&t(Mt,{label:r(`Starts after
在这些任务之后启动`),options:Ke(s,c).map(({name:p=""})=>[p,p]),value:l.depends_on,onChange:p=>m({depends_on:p})}),(Qo(l)||(l.http??l.handler))&&t(lu,{task:l,change:m})]},c)})]})}var uu=50,pu=({tasks:e=[]})=>e.length<=uu&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function fu(e){let{spec:n,change:o,problemsOf:s}=e,a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)};return t(P,{title:r(`Job
作业`),children:t(ye,{title:r(`Job
作业`),problems:s("job"),children:[t(Sn,{...e}),t(q,{value:n.description,label:r(`Description
描述`),name:"description",wide:!0,onChange:i=>o({description:i})}),t(qe,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:n.overlap??"",options:a,onChange:i=>o({overlap:i||void 0})}),t(nn,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:n.timeout,onChange:i=>o({timeout:i})}),t(_n,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:n.shared_with,onChange:i=>o({shared_with:i})})]})})}var Dl=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function hu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":Dl(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({...yt(e,{after_timezone:i==="same_day"}),after_when:i||void 0});return t(P,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(ye,{title:r(`Runs after
上游作业`),problems:[],children:[t(qe,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(q,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function gu(e){let n=_s(e.spec,e.stored).zone;return t(h,{children:[t(fu,{...e}),t(hu,{...e,inherited:n}),t(Sl,{...e,inherited:n}),t(Fl,{...e}),t(Cl,{...e}),t(xl,{...e}),t(wl,{...e})]})}function bu(e){return Dl(e)&&!e.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):!e.name||(e.tasks?.some(hl)??!0)?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""}var Il={name:"job",title:e=>e?r(`Edit {job}
编辑 {job}`,{job:e}):r(`New job
新建作业`),page:e=>De(T({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:mt(),schedules:[Cs()],tasks:[Ns("main")]}),Fields:gu,toForm:Ls,useResult(e,n){let{zone:o,unknown:s}=_s(e,n);return{finish:(a,i)=>Ll(ml(ul(gl(a,i&&Ls(i)),o))),incomplete:bu(e)||s}},fits:pu,merge:kl};var Os=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Ml({job:e,form:n}){let o=e?Y(e,"/versions"):null,{data:s,of:a}=C(o,{on:["job"],job:e}),i=a===o&&s?.items||[],{file:l="",commit:c}=i.find(m=>m.commit)??i[0]??{};return c?t(k,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:l,commit:Os(c)})}):!n||!l||l===Mo?null:t(k,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:l})})}function Bt({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=Q(null),[l,c]=x(),m=Q({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},ce(()=>{let u;return import("./codeview-72L5YO62.js").then(({CodeView:p})=>{let{label:f,text:g,onChange:b}=m.current,v=b&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,f,g,v))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return ue(()=>d?.setText(n),[d,n]),ce(()=>d?.mark(s??[]),[d,s]),ce(()=>a&&d?.reveal(a),[d,a]),t(h,{children:[!l&&t(Pe,{}),l==="failed"&&t(k,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Jl(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Bl(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}W(["leader","主节点"]);var yu=400,wu=1e3;async function vu({name:e,text:n,variables:o,shadow:s,edits:a},i){let{values:l,bad:c}=Bl(o);if(c)throw new ve(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:c}),400);return F("POST",_("/v1/plan",{namespace:i,with_body:!0}),{files:[{name:e,text:n}],variables:l,shadow:s,edits:a})}function Zo({name:e,text:n,variables:o,shadow:s,edits:a},i){let[l,c]=x({answered:""}),[m,d]=x(0),u=Q({busy:!1,missed:!1,took:0});ce(()=>{let f=0,g=()=>{f=0,d(b=>b+1)};return ti(()=>({on:["job","pool","audit","leader"]}),()=>f||=setTimeout(g,Math.max(wu,ii(u.current.took))))},[]),ce(()=>{if(!l.error||!hn(l.error))return;let f=setTimeout(()=>d(g=>g+1),gn);return()=>clearTimeout(f)},[l]);let p=JSON.stringify([{name:e,text:n,variables:o,shadow:s,edits:a},i]);return ce(()=>{let f=u.current,b=setTimeout(()=>{if(f.missed=f.busy)return;f.busy=!0;let v=performance.now();vu(...JSON.parse(p)).then(w=>c({answered:p,plan:w}),w=>c({answered:p,error:te(w)})).finally(()=>{f.busy=!1,f.took=performance.now()-v,f.missed&&d(w=>w+1)})},yu);return()=>clearTimeout(b)},[p,m]),{...l,request:p}}function ql(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}function zl({deleted:e,onReapply:n,onBusy:o}){let[s,a]=x(""),i=l=>{if(_t.value>0){We(r(`Correct the marked fields.
请更正标出的字段。`));return}let c=l.currentTarget.closest(".plan");o(!0),n().then(()=>c?.focus(),m=>a(te(m).message)).finally(()=>o(!1))};return t(k,{tone:"warn",children:[t("p",{role:"alert",children:e?r(`This was deleted after you opened it. Your changes are kept here, but have not been saved.
在你打开之后，它已被删除。你的更改仍保留在这里，但尚未保存。`):r(`A newer version was saved after you opened this one. Your changes are kept here, but have not been saved.
在你打开之后，已有更新的版本被保存。你的更改仍保留在这里，但尚未保存。`)}),s&&t("p",{role:"alert",children:r(`Your changes could not be applied: {error}
无法应用你的更改：{error}`,{error:s})}),t("p",{class:"conflict",children:t("button",{class:"primary",onClick:i,children:e?r(`Create it again with my changes
按我的更改重新创建`):r(`Apply my changes to the new version
将我的更改应用到新版本`)})})]})}var Wl=({overlaps:e=[],secrets:n=[]})=>t(h,{children:[e.length>0&&t(k,{tone:"warn",children:r(`The newer version has also changed these attributes, and saving replaces its values with yours: {attributes}.
新版本也更改了以下属性，保存后将以你的值为准：{attributes}。`,{attributes:e.join(", ")})}),n.length>0&&t(k,{tone:"warn",children:r(`The newer version may have other secrets, and saving replaces these with yours: {attributes}.
新版本可能已更换机密，保存后以下属性将以你的值为准：{attributes}。`,{attributes:n.join(", ")})})]});var ku={name:"new.hcl",text:""};function js(e,n){if(!n)return{base:{file:ku,revision:""},text:"",form:e.blank()};let{file:o,revision:s,content:a}=n;return{base:{file:o,revision:s},text:o.text??"",parsed:Gn(a,e.name)}}var Xo=(e,n)=>e.toForm?.(n)??n,xu=100;function $s(e,n){let[o,s]=x({});return ce(()=>{if(e===void 0)return;let a=!1,i=()=>{n(e).then(c=>a||s({data:c,of:e}),c=>{a||(s(m=>({...m,of:e,error:te(c)})),hn(te(c))&&(l=setTimeout(i,gn)))})},l=setTimeout(i,xu);return()=>{a=!0,clearTimeout(l)}},[e,n]),o}function Hl(e,n){let o=i=>new Map(ht(i)||Array.isArray(i)?Object.entries(i):[]),s=o(e),a=([i,l])=>l===St?s.get(i)!==St:Hl(s.get(i),l).length>0;return[...o(n)].filter(a).map(([i])=>i)}async function Vl(e,n,{changed:o,newest:s,asText:a}){let i=g=>Bo(e.name,g,s.namespace),l=js(e,s),[c,m]=await Promise.all([i(n.base.file),i(s.file)]),d=o??await i({...n.base.file,text:n.text}),u=Hl(d,c);if(rt(c,m))return{draft:{...n,base:l.base},secrets:u};let{merged:p,overlaps:f}=(e.merge??Fo)(c,d,m);return a?{draft:{base:l.base,text:await qo(e.name,p,s.file)},overlaps:f,secrets:u}:{draft:{...l,form:Xo(e,p)},overlaps:f,secrets:u}}var Yo=new Map;addEventListener("beforeunload",e=>{Yo.size>0&&!Qa.leaving&&e.preventDefault()});var Es=e=>[Dt.peek(),e].join(),er=e=>Yo.get(Es(e))??Va("sessionStorage",e);function tr(e,n,o=!1){!o&&Ua("sessionStorage",e,n)||n===void 0?Yo.delete(Es(e)):Yo.set(Es(e),n)}function Ln(e){return e===void 0?"":typeof e=="string"&&/^\S(.*\S)?\n?$/s.test(e)?e:JSON.stringify(e)}function Tu(e,n){let[o,s]=[e.split(`
`),n.split(`
`)],a=Math.min(o.length,s.length),[i,l]=[0,0];for(;i<a-1&&o[i]===s[i];)i++;for(;i+l<a-1&&o.at(-1-l)===s.at(-1-l);)l++;let c=m=>[i>0?["…"]:[],m.slice(i,m.length-l),m.slice(m.length-l).join("")?["…"]:[]].flat().join(`
`);return{old:c(o),now:c(s)}}function Fs({path:e,old:n,new:o}){let[,s]=/^(.*\b(?:holidays|workdays)) [\d-]+\+*$/.exec(e)??[];if(s){let a=i=>i?Xn(i):"";return{kind:"items",path:s,old:a(n),now:a(o)}}if(n===void 0||o===void 0)return{kind:o===void 0?"unset":"set",path:e,old:Ln(n),now:Ln(o)};if(n===o)return{kind:"secret",path:e,old:"",now:""};if(Array.isArray(n)&&Array.isArray(o)&&!e.endsWith("args")){let a=(c,m)=>{let d=new Set(m.map(Ln));return c.map(Ln).filter(u=>!d.has(u))},[i,l]=[a(n,o),a(o,n)];if(i.length+l.length>0)return{kind:"items",path:e,old:i.join(", "),now:l.join(", ")}}return{kind:"changed",path:e,...Tu(Ln(n),Ln(o))}}var Ds=500;function Cu({change:e}){let{kind:n,old:o,now:s}=Fs(e),a={old:"{old}",new:"{new}"},i={set:r(`is set to {new}
设置为 {new}`,a),unset:r(`is no longer set; it was {old}
不再设置，原为 {old}`,a),changed:r(`changes from {old} to {new}
从 {old} 改为 {new}`,a),secret:r(`has a new secret value
更换了机密值`),items:o?s?r(`gains {new} and loses {old}
新增 {new}，移除 {old}`,a):r(`loses {old}
移除 {old}`,a):r(`gains {new}
新增 {new}`,a)},l={"{old}":t("del",{class:"removed",children:o}),"{new}":t("ins",{class:"added",children:s})};return t(h,{children:i[n].split(/(\{old\}|\{new\})/).map((c,m)=>m%2?l[c]:c)})}function rn({changes:e}){return t("ul",{class:"changes","aria-label":r(`Changes
变更`),children:[e.slice(0,Ds).map(n=>t("li",{children:[t("code",{children:Fs(n).path})," ",t(Cu,{change:n})]},n.path)),e.length>Ds&&t("li",{children:r(`and {n} more
另有 {n} 项`,{n:e.length-Ds})})]})}var Pt=100,Nn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),nr=({created:e,changed:n})=>e?"create":n?"update":"none",or=({of:e})=>e.length>Pt?t(B,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-Pt})}):null;function Ul({of:e=[]}){return t(h,{children:e.slice(0,Pt).map(n=>t(k,{tone:"warn",children:n},n))})}function rr({error:e,onReveal:n}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(h,{children:[e.diagnostics.slice(0,Pt).map((o,s)=>t(k,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(or,{of:e.diagnostics})]})}function _u({change:e}){let n=o=>t(S,{at:o,zone:e.timezone});return t(ne,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function Su({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(Le,{id:T(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(rn,{changes:e.changes}),e.time_change&&t(_u,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(S,{at:o,zone:n})},o))})]})}function Is({kind:e,namespace:n,name:o,among:s=[]}){let a=s.find(i=>i.kind===e&&i.namespace===n&&i.name===o);return a?t(rn,{changes:a.changes}):null}function Kl({of:e=[],changes:n}){return t(h,{children:e.slice(0,Pt).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:nr(o)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(o),kind:o.kind})]}),t(Is,{...o,kind:"receiver",among:n})]},T(o)))})}function Gl({of:e=[],changes:n}){return t(h,{children:e.slice(0,Pt).map(({kind:o,namespace:s,name:a="",...i})=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:nr(i)})," ",o==="calendar"?r(`Calendar {name}
日历 {name}`,{name:T({namespace:s,name:a})}):o==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:s,name:a})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:s})]}),o==="calendar"&&t(Is,{kind:o,namespace:s,name:a,among:n})]},`${o} ${s}/${a}`))})}function Ql({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,Pt).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(or,{of:e})]})}function sr({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(h,{children:[t(Ul,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:nr(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]}),t(Is,{kind:"pool",name:s.name,among:e.changes})]},s.name)),t(Kl,{of:e.receivers,changes:e.changes}),t(Gl,{of:e.declared,changes:e.changes}),o.slice(0,Pt).map(s=>t(Su,{job:s,zone:n(s)},T(s.job))),t(or,{of:o}),!Nn(e)&&t(B,{children:r(`Nothing would change.
没有任何变更。`)})]})}function Zl({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:r(`Saved.
已保存。`)}),t(Ul,{of:e.warnings}),t(Kl,{of:e.receivers}),t(Gl,{of:e.declared}),e.items.slice(0,Pt).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:nr(n)})," ",t(vn,{id:T(n.job)}),n.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(or,{of:e.items})]})}function Pu({kind:e,edited:n,revision:o,planned:{plan:s}}){let a=s?.apply&&Gn(s.apply,e.name);return n&&a&&Jo(a,n)?{...n,revision:o}:a&&{kind:e.name,namespace:a.namespace,name:a.name??"",revision:""}}function Xl(e){let{edited:n,planned:o,blocked:s,conflict:a,overwritten:i,onReveal:l,saving:c,setSaving:m,onSaved:d}=e,{plan:u,error:p,current:f}=o,[g,b]=x(),v=Pu(e),w=()=>{!u||!v||(b(void 0),m(!0),F("PUT","/v1/jobs",{...u.apply,edits:[v]}).then(()=>d(v),G=>b(te(G))).finally(()=>{m(!1),wo()}))},A=JSON.stringify([u?.apply?.jobs,u?.apply?.receivers,u?.apply?.pools,u?.apply?.calendars]),[M,J]=x(""),ie=f&&u&&!Nn(u)&&g&&hn(g)&&A===M;ce(()=>{ie&&v&&d(v)});let we=n&&e.revision!==""&&v&&!Jo(v,n),Fe=u&&v?.revision===""&&!tl(u,v),ct=s||(we?r(`The name cannot be changed here. To make a copy, paste this text on the Apply page.
不能在此更改名称。如需复制，请将此文本粘贴到“应用”页面。`):"")||(Fe?r(`This name is already in use. Choose another name.
此名称已被使用，请换一个名称。`):"")||(u&&!v?r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`):""),Qe=Ce(e.requires),Ht=t(xo,{class:"primary save",off:!f||!u||!Nn(u)||ct!==""||!!a||c,denied:Qe,onClick:()=>{J(A),w()},children:r(`Save
保存`)}),Vt=ct?t(B,{children:ct}):p?l?t(rr,{error:p,onReveal:l}):t(Kn,{of:p}):u&&t(sr,{plan:u});return t(P,{title:r(`Planned changes
保存后的效果`),actions:[e.actions,Ht],children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!f&&!a,children:[pn.value&&t(k,{tone:"warn",children:pn.value}),Qe&&t(k,{tone:"info",children:Qe}),g&&(g.status!==409||!(a||Fe))&&t(k,{tone:"bad",children:g.message}),t(Wl,{...i}),a||Vt]})})}function Ru({kind:e,edited:n,asText:o,draft:s,newest:a}){let{file:i}=s.base,l=n?.namespace??mt(),c=vt(Fe=>Bo(e.name,{name:i.name,text:Fe},l),[e,i.name,l]),m=!o&&!s.form&&!s.parsed,d=$s(m?s.text:void 0,c),u=m&&d.of===s.text?d:{},p=s.parsed??(u.error?void 0:u.data),f=s.form??(p&&Xo(e,p)),{finish:g,incomplete:b}=e.useResult(f??e.blank(),a.data),v=s.form&&g(s.form,p),w=p&&rt(v,g(Xo(e,p),p))?void 0:v,A=vt(Fe=>qo(e.name,JSON.parse(Fe),{name:i.name}),[e,i.name]),M=w&&JSON.stringify(w),J=$s(M,A),ie=M?{data:J.data??s.text,error:J.error}:{data:s.text},we=!M||J.of===M&&!J.error;return{namespace:l,form:f,parsed:p,parseError:u.error,changed:w,text:ie,upToDate:we,incomplete:w?b:""}}function Au(e){let{kind:n,edited:o,asText:s,draft:a,setDraft:i,keep:l,newest:c}=e,{namespace:m,form:d,parsed:u,parseError:p,changed:f,text:g,upToDate:b,incomplete:v}=Ru(e),[w,A]=x(0),[M,J]=x({}),[ie,we]=x(),[Fe,ct]=x(!1),Qe=f!==void 0||a.text!==a.base.file.text;ue(()=>l(Qe));let Ht=f?Mo:a.base.file.name??"",Vt=o&&c.data&&[{...o,revision:c.data.revision}],{plan:G,error:Ze,request:Xe,answered:Yr}=Zo({name:Ht,text:g.data??"",variables:"",edits:Vt},m),ln=b&&Yr===Xe,Bn=ln&&!v?Ze?.diagnostics??[]:[],Nt=(Oe,it={})=>{i(Oe),J(it),A(_d=>_d+1)},cn=c.error?.status===404,fo=(cn?"":c.data?.revision??a.base.revision)!==a.base.revision,es=async()=>{if(!c.data){Nt({...a,base:{...a.base,revision:""}});return}let{draft:Oe,...it}=await Vl(n,a,{changed:f,newest:c.data,asText:s});Nt(Oe,it)},oe=(Oe,it)=>{if(it&&_t.value>0){We(r(`Correct the marked fields.
请更正标出的字段。`));return}i({...a,parsed:u,form:{...d,...Oe}}),it&&A(w+1)},mn=Qe&&t("button",{onClick:()=>Nt(),children:r(`Discard changes
放弃修改`)}),za=t(Xl,{kind:n,edited:o,revision:a.base.revision,requires:n.requires(d??{...n.blank(),namespace:m}),planned:{plan:G,error:g.error??Ze,request:Xe,current:ln},blocked:_t.value>0?r(`Correct the marked fields.
请更正标出的字段。`):v,conflict:fo&&t(zl,{deleted:cn,onReapply:es,onBusy:ct}),overwritten:M,actions:mn,onReveal:s?Oe=>we({...Oe}):void 0,saving:Fe,setSaving:ct,onSaved:Oe=>{i(),l(!1),We(r(`Saved.
已保存。`)),H(n.page(Oe))}});if(s)return t("div",{class:"columns workbench",children:[t(P,{title:r(`Job file
作业文件`),children:t("div",{class:"editing",inert:Fe,children:t(K,{of:b?g:{error:g.error},children:Oe=>t(Bt,{label:r(`Job file
作业文件`),text:Oe,onChange:it=>i({base:a.base,text:it}),diagnostics:Bn,reveal:ie})})})}),za]});let Cd=Oe=>Bn.filter(({line:it})=>it>0&&ql(g.data??"",it)===Oe);return t("div",{class:"columns uneven edit-form",children:[t("div",{class:"stack",inert:Fe,children:p?t(h,{children:[t(k,{tone:"info",children:r(`The form cannot show your text. The text is kept: correct it as HCL.
表单无法显示你的文本。文本仍然保留，请以 HCL 编辑并更正。`)}),t(Kn,{of:p})]}):t(K,{of:{data:d},children:Oe=>n.fits?.(Oe)??!0?t(n.Fields,{spec:Oe,change:oe,problemsOf:Cd,stored:c.data}):t(k,{tone:"info",children:r(`This is too large for the form. Edit it as HCL.
内容太多，无法使用表单。请以 HCL 编辑。`)})})},`${a.base.revision} ${w}`),t("div",{class:"stack review",children:[za,!n.hasSecrets&&t(P,{title:r(`Job file
作业文件`),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:g.data})})]})]})}function Yl(e){let{kind:n,edited:o}=e,s=o?el(o):null,a=o?.kind==="job"?T({namespace:"",...o}):void 0,i=C(s,{on:a?["job"]:["audit","pool"],job:a}),[l]=x(i.data),c=i.data===l?{error:i.error}:i,m=`edit ${s??n.name}`,[d,u]=x(()=>er(m)),p=d??(!o||c.data?js(n,c.data):void 0);return!p||o&&!c.data&&!c.error?t(K,{of:c,children:()=>null}):t(Au,{...e,draft:p,setDraft:u,keep:g=>tr(m,g?d:void 0,n.hasSecrets),newest:c})}function Lu(e){_t.value!==0&&(e.preventDefault(),We(r(`Correct the marked fields.
请更正标出的字段。`)))}function ar({kind:e}){let n=y(e.name),o=y("view")==="hcl",s=t("a",{class:"button",href:O({view:o?"":"hcl"}),onClick:Lu,children:o?r(`Use the form
使用表单`):r(`Edit as HCL
以 HCL 编辑`)});return t(E,{title:e.title(U(n)),actions:s,fill:o,children:[e.name==="job"&&t(Ml,{job:n,form:!o}),Dt.value?t(Yl,{kind:e,edited:n?Yi(e.name,n):void 0,asText:o},[Dt.value,e.name,n].join()):t(Pe,{})]})}function Nu(){let e=n=>y(n)!==""||y("new")===n;return y("receiver")?t(ar,{kind:Zn}):e("pool")?t(ar,{kind:cl}):e("calendar")?t(ar,{kind:ll}):t(ar,{kind:Il})}W(["off","已关闭"]);var tc=(e,n,o=!1)=>_(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),ec=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(h,{children:[!e&&t(h,{children:[t(z,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(Pn,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?U(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>F("PUT",tc(e?.namespace??V(n,"namespace").trim(),e?.name??V(n,"name").trim()),{value:zo(V(n,"value"))})}]}),Ou=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Je,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:U(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>F("DELETE",tc(e.namespace,e.name,n.has("force")))}]});function ju(){let e=de("/v1/secrets",{...st(),name:y("name")},{on:["audit"]}),n=location.protocol==="https:",o=C(n?null:"/v1/secure").data,s=n||o?.dev,a=Ce({to:"change secrets"});return t(E,{title:r(`Secrets
机密`),actions:s&&t($,{action:ec()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(k,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(gt,{children:t(je,{name:"name",label:r(`Name
名称`)})}),t($e,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(Rn,{id:T(i)})},{title:r(`Last set
上次设置`),width:xe,cell:i=>t(S,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(D,{text:Ne(i.set_by)})},bt(i=>[...s?[ec(i)]:[],Ou(i)])],keyOf:T,empty:y("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}W(["isolated","隔离"]);var nc="abcdefghijklmnopqrstuvwxyz234567",$u=52;async function Eu(e){let n=Array.from(crypto.getRandomValues(new Uint8Array($u)),i=>nc[i%nc.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:Kt(e,"name"),role:V(e,"role"),isolated:e.has("isolated"),namespaces:xt(e,"namespaces"),as:xt(e,"as"),jobs:xt(e,"jobs").map(Te),groups:xt(e,"groups"),expires_in:bn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await F("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function Fu(){let[e,n]=x("viewer"),[o,s]=x(!1);return t(h,{children:[t(z,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(ge,{name:"role",label:r(`Role
角色`),options:["viewer","runner","operator","admin"].map(a=>[a,N(a)]),onChange:a=>n(a.currentTarget.value)}),e==="runner"&&t(z,{name:"jobs",label:r(`Jobs
作业`),placeholder:"web/restart",required:!0,hint:r(`Separated by commas.
用逗号分隔。`)}),e!=="admin"&&e!=="runner"&&t(Je,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(z,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(z,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(z,{name:"groups",label:r(`Groups
分组`),hint:r(`Separated by commas. An approval can name a group as its approver.
用逗号分隔。审批可以指定用户组作为审批人。`)}),t(z,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var oc=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(Fu,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>Eu(n).then(e)}]});W(["expired","已过期"],["worker","工作节点"]);var Du=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(h,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),Ye.value?.kind==="token"&&Ye.value.name===e&&t(k,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>F("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Iu=e=>e.revoked_at?"revoked":e.expires_at&&j(e.expires_at)<=he()?"expired":"valid",Mu=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[N(e),n&&r(`isolated
隔离`),o&&U(T(o)),s?.map(c=>U(T(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),Ju=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(Rn,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Iu(e)})},{title:r(`Rights
权限`),cell:e=>t(D,{text:Mu(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(S,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(S,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(D,{text:Ne(e.created_by)})},{...bt(e=>e.revoked_at?[]:[Du(e)]),width:100}];function Bu({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>We(r(`Copied.
已复制。`)),()=>We(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function qu(){let e=de("/v1/tokens",{name:y("name")},{on:["audit"]}),n=C("/v1/secure").data,[o,s]=x(),a=isSecureContext&&n?.pin;return t(E,{title:r(`Tokens
令牌`),actions:a&&!o&&t($,{action:oc(s)}),children:[n&&!n.secured&&t(k,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(k,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(Bu,{token:o,onHide:()=>s(void 0)}),y("name")&&t(me,{children:t(je,{name:"name",label:r(`Name
名称`)})}),t($e,{label:r(`Tokens
令牌`),list:e,columns:Ju(),keyOf:({id:i})=>i,empty:y("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function zu(){return Ye.value?Ce({to:"administer"})?t(E,{title:r(`Tokens
令牌`),children:t(k,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(qu,{}):t(Pe,{})}function qt({of:e,requires:n,label:o=r(`Edit
编辑`),plain:s}){return Ce(n)?null:t("a",{class:"button",href:_("/ui/edit",e),children:[!s&&t(se,{name:e.new?"plus":"edit"}),o]})}var ir=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function Wu(e){let{namespace:n,name:o}=e.spec,s=(l="")=>_(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=U(ir(e)),i=async()=>{let{delivered:l,error:c=""}=await F("POST",s("/test"));if(!l)throw new ve(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:Zn.requires(e.spec),perform:()=>F("DELETE",s())}]}]}var Hu=e=>t(qt,{of:{receiver:ir(e)},requires:Zn.requires(e.spec),plain:!0}),Vu=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",Uu=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(Rn,{id:ir(e)})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:Vu(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(D,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>L(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(S,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>L(e)},{...bt(Wu,Hu),width:210}],Ku=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(S,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(tt,{id:T(e)}):t(D,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(D,{text:N(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(D,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(D,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(S,{at:e.status==="pending"?e.next_at:null})}];function Gu(){let e={on:["notification","audit"]},n=de("/v1/receivers",{...st(),name:y("name")},e),o=de("/v1/notifications",st(),e,"notifications");return t(E,{title:r(`Receivers
接收方`),actions:t($,{primary:!0,action:Ho()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(gt,{children:t(je,{name:"name",label:r(`Name
名称`)})}),t($e,{label:r(`Receivers
接收方`),list:n,columns:Uu(),keyOf:ir,empty:y("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(P,{title:r(`Undelivered notifications
未送达的通知`),children:t($e,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:Ku(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}W(["expired","已过期"]);function Qu(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!Ce({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=x("job");return t(h,{children:[t(ge,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(z,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(Pn,{})]})}var Zu=e=>({namespace:V(e,"namespace").trim(),job:V(e,"job").trim(),labels:xt(e,"labels"),node:V(e,"node").trim()}),Xu=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...Ii("",{to:"operate"},Zu,t(Qu,{}))}),Yu=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(D,{text:Di(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(S,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(D,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(D,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>L(e)},{...bt(e=>e.ended?[]:[Mi(e)]),width:150}];function ep(){let e=y("ended")!=="",n=de("/v1/silences",{...st(),ended:e,id:y("id")},{on:["audit","notification"],every:1e4});return t(E,{title:r(`Silences
静音`),actions:t($,{action:Xu()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(gt,{children:[t(Je,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>H(Gt({ended:e?null:1}))}),t(je,{name:"id",label:"ID"})]}),t($e,{label:r(`Silences
静音`),list:n,columns:Yu(),keyOf:({id:o})=>o,empty:y("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}async function lr(e){if(e.size>16777216)throw new ve(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=Jl(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new ve(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}W(["off","已关闭"]);var np={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},op=e=>e==="crontab"||e==="systemd",rc="*";async function rp(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(p=>[p,V(e,p).trim()])),l=V(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===rc?{anywhere:!0}:{node:a},{parts:d,notes:u}=await F("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ve(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function sp(){let[e,n]=x(""),o=C(_("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=x(!1);return o?.next_page_token&&!a&&i(!0),t(h,{children:[a&&t(z,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ge,{name:"node",label:r(`Node
节点`),options:[...s,[rc,r(`Any node
任意节点`)]]},s.join())]})}function ap({format:e}){return t(h,{children:[op(e)&&t(sp,{}),t(z,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(z,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(z,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(h,{children:[t(ge,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ge,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function sc({onImported:e,onClose:n}){let[o,s]=x("crontab"),[a,i]=x([]),[l,c]=x(!1),[m,d]=x({}),u=Q(null),p=v=>d({error:te(v).message}),f=v=>{d({}),Promise.all(Array.from(v??[],async w=>({name:w.name,text:await lr(w)}))).then(w=>i(A=>[...A.filter(({name:M})=>!w.some(J=>J.name===M)),...w]),p)},g=v=>{v.dataTransfer?.types.includes("Files")&&(v.preventDefault(),v.type==="drop"&&f(v.dataTransfer.files))},b=v=>{v.preventDefault(),d({busy:!0}),rp(new FormData(v.currentTarget),a).then(e).then(n,p)};return t(vo,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t(ge,{name:"format",label:r(`Format
格式`),options:Object.entries(np),value:o,onChange:v=>s(v.currentTarget.value)}),t(ap,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:v=>c(v.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:v})=>t("span",{class:"tag",children:v},v)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:v})=>{f(v.files),v.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}var ip=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,ac={name:"jobs.hcl",text:ip,variables:""},ic="apply";function lp({namespace:e}){let[n,o]=x(()=>({...er(ic)})),[s,a]=x({}),[i,l]=x(),[c,m]=x(),[d,u]=x(!1),p=Q(null),f={...ac,...n},{plan:g,error:b,request:v,answered:w}=Zo(f,e),A=w===v,M=s.saved?.request===v?s.saved.answer:void 0;ue(()=>tr(ic,M||Object.keys(n).length===0?void 0:n),[n,M]);let J=G=>{o(Ze=>({...Ze,...G})),a(Ze=>({...Ze,saved:void 0})),l(void 0)},ie=G=>a({error:te(G).message}),we=Ce({to:"apply"}),Fe=A&&g!==void 0&&Nn(g)&&!s.busy&&!M,ct=async()=>{g&&(a({busy:!0}),a({saved:{request:v,answer:await F("PUT","/v1/jobs",g.apply)}}),wo())},Qe=G=>{let Ze=G.files?.[0];Ze&&lr(Ze).then(Xe=>J({name:Ze.name,text:Xe,notes:void 0}),Xe=>l(te(Xe).message)),G.value=""},Ht=t(h,{children:[f.text!==ac.text&&!M&&t("button",{onClick:()=>o({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>p.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":we!=="",title:we||void 0,onClick:()=>u(!we),children:r(`Import
导入`)}),d&&t(sc,{onImported:J,onClose:()=>u(!1)}),t("input",{type:"file",hidden:!0,ref:p,onChange:G=>Qe(G.currentTarget)})]}),Vt=t(h,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:f.shadow??!1,onChange:G=>J({shadow:G.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(xo,{class:"primary save",off:!Fe,denied:we,onClick:()=>{ct().catch(ie)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(P,{title:f.name,actions:Ht,children:[t(Bt,{label:r(`Job file
作业文件`),text:f.text,onChange:G=>J({text:G}),diagnostics:A?b?.diagnostics.filter(({file:G})=>G===f.name):void 0,reveal:c}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:y("ns"),placeholder:e,onInput:G=>Se({ns:G.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:f.variables,onInput:G=>J({variables:G.currentTarget.value})})]})]})]}),t(P,{title:r(`Planned changes
保存后的效果`),actions:Vt,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!A,children:[pn.value&&t(k,{tone:"warn",children:pn.value}),s.error&&t(k,{tone:"bad",children:s.error}),i&&t(k,{tone:"bad",children:i}),M&&t(Zl,{answer:M}),we&&t(k,{tone:"info",children:we}),b&&!we&&t(rr,{error:b,onReveal:G=>m({...G})}),n.notes&&t(Ql,{of:n.notes}),g&&!M&&t(sr,{plan:g})]})})]})}function cp(){return t(E,{title:r(`Apply
应用`),fill:!0,children:Dt.value?t(lp,{namespace:y("ns").trim()||mt()},Dt.value):t(Pe,{})})}var lc=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function cc(e,n){if(!`${Ms.applied} ${Ms.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function mc({command:e,subject:n=""}){let o=[],s=n;for(let i=lc.exec(s);i;i=lc.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var Ms={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function dc({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(Ms).find(([,o])=>o.split(" ").includes(e))?.[0]??e}function mp({kind:e,name:n}){let{namespace:o,name:s}=Te(n);return{node:qn(n),worker:qn(n),pool:Ot(n),calendar:jt(n),receiver:_("/ui/receivers",{ns:o,name:s}),secret:_("/ui/secrets",{ns:o,name:s}),token:Ce({to:"administer"})?void 0:_("/ui/tokens",{name:n}),silence:_("/ui/silences",{id:n,ended:1}),"executor app":_("/ui/executors",{ns:o,app:s})}[e]}function dp({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(tt,{id:T(Te(o))});if(n==="run")return t(ee,{id:o});let s=mp(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t(Le,{id:o})})}function up(e){return{job:r(`Job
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
应用`)}[e]??e}function uc({row:e}){let{objects:n,rest:o}=mc(e);return n.length===0?t(D,{text:o}):t("span",{class:"audited",title:ft(e.subject??""),children:[n.map((s,a)=>t(h,{children:[t("small",{children:up(s.kind)}),t(dp,{object:s})]},a)),o&&t("span",{class:"details",children:ft(o)})]})}function Js({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&N(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??N(n)} · ${a}`,children:[e??N(n)," ",t("small",{children:a})]})}var pp=()=>[{title:r(`Time
时间`),width:Tn(),cell:e=>t(S,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:N(dc(e))})},{title:r(`Subject
对象`),ownLine:!0,cell:e=>t(uc,{row:e})},{title:r(`By
操作者`),share:18,ownLine:!0,cell:e=>t(Js,{of:e})}];function fp(){let e={subject:y("subject").trim(),principal:y("principal").trim()},n=de("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>cc(s,e.subject));return t(E,{title:r(`Audit
审计`),fill:!0,children:[t(me,{children:[t(Tt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(Tt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(An,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:pp(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}var hp=.85;function Ge({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=hp?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${L(e)} / ${L(n)}`]})}function eo(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var Bs=(e=0)=>`${Math.round(e*100)}%`,gp=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function bp({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(R,{state:o,children:[s,N(o),a].filter(Boolean).join(" · ")})},n))})}var yp=()=>[{title:r(`Time
时间`),width:xe,cell:({at:e})=>t(S,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>Bs(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(D,{text:e})},{title:r(`Steps
步骤`),cell:bp}];function wp({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(k,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function vp({settings:e}){let n=C("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(ne,{rows:[[r(`Provider
提供方`),e.provider?N(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Ge,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(gp).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&Bs(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&Bs(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&Ct(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&Ct(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&Ct(e.down_cooldown)]]})})}function kp(){let e=C("/v1/autoscale",{on:["node","audit"],every:5e3});return t(E,{title:r(`Autoscaling
自动伸缩`),children:t(K,{of:e,children:({settings:n,events:o})=>t(h,{children:[t(wp,{events:o}),t(be,{of:e.data}),t(vp,{settings:n}),t(P,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(I,{label:r(`Decisions
决策`),columns:yp(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}W(["off","已关闭"]);var qs=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],xp=["UTC",...Intl.supportedValuesOf("timeZone")];function Tp({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(R,{state:"late",children:N(e)}),n]})}var Cp=e=>[{title:r(`Due
计划时间`),width:xe,cell:({time:n})=>t(S,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(wn,{at:n})},{title:r(`Daylight saving
夏令时`),cell:Tp}];function cr({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:y(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Se({[e]:a.currentTarget.value})})]})}function _p(){let e=y("expr").trim()||qs[0],n=y("tz").trim()||"UTC",{namespace:o,name:s}=Te(y("job").trim()),a=_("/v1/cron",{expr:e,tz:n,namespace:o,job:s,after:y("after").trim(),lang:re.value}),i=C(a,{every:1e4});return t(E,{title:r(`Cron
Cron`),zone:X(void 0,n),children:[t("div",{class:"card padded cron",children:[t(cr,{name:"expr",label:r(`Expression
表达式`),placeholder:qs[0]??""}),t(cr,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(cr,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),/(?<![a-z])h(?![a-z])|~/i.test(e??"")&&t(cr,{name:"job",label:r(`Job, whose name decides H and ~
作业（其名称决定 H 和 ~ 的取值）`),placeholder:"default/backup"}),t("datalist",{id:"zones",children:xp.map(l=>t("option",{value:l},l))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),qs.map(l=>t("a",{class:"tag mono",href:O({expr:l}),children:l},l))]})]}),t(K,{of:i,children:({words:l,timezone:c,times:m})=>t(P,{title:l,class:"cron-times",children:t(I,{label:r(`Due times
计划时间`),columns:Cp(c),rows:m,keyOf:({time:d})=>d,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}function mr({name:e,path:n,requires:o,after:s}){let a={verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`This cannot be undone. It is refused while a job uses it.
此操作无法撤销。仍有作业使用它时，无法删除。`)}),targets:[{name:e,requires:o,perform:()=>F("DELETE",n)}],onDone:()=>H(s)};return t($,{action:a})}var dr=({of:e,text:n})=>e.error?.status===404?t(k,{tone:"info",children:n}):t(ae,{of:e}),ur=({file:e})=>t(P,{title:r(`Definition
定义`),class:"source",children:t(Bt,{label:r(`Definition
定义`),text:e.text??""})}),zs=50,Sp=()=>[{title:r(`Job
作业`),cell:e=>t(vn,{id:T(e)})},{title:r(`State
状态`),width:150,cell:e=>t(Oo,{job:e})},{title:r(`Next
下次触发`),width:xe,show:"minor",cell:e=>t(S,{at:e.next,job:T(e)})}];function pr({ns:e,...n}){let o=_("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:zs}),s=C(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(h,{children:[a>zs&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:zs})}),t("a",{href:_("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(P,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(ae,{of:s}),t(I,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:Sp(),rows:s.data?.items??(s.error&&[]),keyOf:T,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var Pp=e=>t("a",{class:"name",href:jt(e),title:e,children:t(Le,{id:e})}),Rp=()=>[{title:r(`Name
名称`),text:e=>U(T(e)),cell:e=>Pp(T(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(D,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>L(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>L(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(D,{text:e})}];function Ap(){let e=de("/v1/calendars",st(),{on:["audit"]});return t(E,{title:r(`Calendars
日历`),actions:t(qt,{of:{new:"calendar"},requires:{to:"apply"},label:r(`New calendar
新建日历`)}),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(gt,{}),t($e,{label:r(`Calendars
日历`),list:e,columns:Rp(),keyOf:T,empty:r(`There are no calendars.
还没有日历。`)})]})}function Lp({id:e}){let n=C(ns(e),{on:["audit"]}),{namespace:o,name:s}=Te(e),{calendar:a,file:i}=n.data??{},l={to:"apply",namespace:o},c=i&&t(h,{children:[t(qt,{of:{calendar:e},requires:l}),t(mr,{name:U(e),path:ns(e),requires:l,after:"/ui/calendars"})]});return t(E,{title:r(`Calendar {name}
日历 {name}`,{name:U(e)}),actions:c,children:[t(dr,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(k,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(ur,{file:i}),i?t(pr,{ns:o,calendar:s}):!n.error&&t(Pe,{})]})}var Ws={to:"administer"},Np=({name:e,jobs:n})=>n>0&&!Ye.value?.isolated?t("a",{href:_("/ui/jobs",{pool:e}),children:L(n)}):L(n),Op=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:Ot(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Ge,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>L(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:Np}];function jp(){let e=C("/v1/pools?per_page=1000",{on:["pool"]});return t(E,{title:r(`Pools
资源池`),actions:t(qt,{of:{new:"pool"},requires:Ws,label:r(`New pool
新建资源池`)}),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ae,{of:e}),t(I,{main:!0,label:r(`Pools
资源池`),columns:Op(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools.
还没有资源池。`)})]})}function $p({name:e}){let n=C(ts(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(h,{children:[t(qt,{of:{pool:e},requires:Ws}),t(mr,{name:e,path:ts(e),requires:Ws,after:"/ui/pools"})]});return t(E,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(dr,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(ne,{rows:[[r(`In use
已使用`),t(Ge,{used:o.used,limit:o.limit})]]}),s&&t(ur,{file:s}),o?t(pr,{pool:e}):!n.error&&t(Pe,{})]})}var pc={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function fc({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(pc,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${pc[e]??""}${i?`：${n}`:""}`}W(["leader","主节点"]);function Ep({from:e,until:n,restarted:o}){let s=Z(j(n)-j(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:j(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Hs=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function Fp(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?re.value==="zh"?fc(e):`${N(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function Dp(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=Hs.find(([,f])=>f.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),p=[Fp(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:j(o),kind:d,state:s,subject:a,detail:p,original:d==="problem"?e.text:void 0,job:i&&l?T({namespace:i,job:l}):void 0}}var Ip=()=>[{title:r(`Time
时间`),width:xe,cell:({at:e,job:n})=>t(S,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>N(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(R,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(tt,{id:n}):e?t(Et,{names:[e]}):t(ke,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(D,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(ee,{id:e})}],Mp="draining,maintenance,standby,faulty";function Jp(){let e=Hs.find(([u])=>u===y("kind"))?.[1],n=C(_("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=C("/v1/outages",{on:["leader"],every:1e4}),s=C("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=C(`/v1/nodes?role=worker&state=${Mp}&per_page=1000`,{on:["node"]}),i=C("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,p)=>j(p?.incomplete?.complete_from)-j(u?.incomplete?.complete_from)),m=[...n.data?.items.map(Dp)??[],...Za.value,...o.data?.items.map(Ep)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>Ya(u.set_status,u)).map(u=>Xa(u,u.set_status)),...i.data?.items.map(u=>ei(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!y("kind")||u===y("kind")).sort((u,p)=>p.at-u.at);return t(E,{title:r(`Events
事件`),fill:!0,children:[t(me,{children:[t(He,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...Hs.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ae,{of:l.find(({error:u})=>u)??{}}),t(be,{of:c}),t(I,{main:!0,label:r(`Events
事件`),columns:Ip(),rows:l.every(({data:u,error:p})=>u??p)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}function hc({name:e,label:n}){let o=X(),s=et(y(e),he()),a=({currentTarget:{value:l}})=>{let c=et(`${l}Z`,0);c&&Se({...ki,[e]:dt(ri(c,o))})},i=s?Me(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${un.value}`)}var gc=["-1h","-12h","-24h","-7d","-30d"];function On({usual:e=""}){let n=y("from")||e,o=y("to")!==""||n!==""&&!gc.includes(n),s=a=>{let i=et(n,he())||et("-24h",he()),l=c=>dt(Math.ceil(c/6e4)*6e4);H(Gt(a==="custom"?{from:l(i),to:l(he())}:{from:a,to:null}))};return t(h,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),gc.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:Z(Ae(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(hc,{name:"from",label:r(`From
从`)}),"–",t(hc,{name:"to",label:r(`To
到`)})]})]})}var bc="-24h",Vs=3,yc=50;function Us({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:y("ns"),job:y("job"),q:y("q"),label:kt("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:_("/ui/runs",a),children:o})}var wc=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),Bp=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(R,{state:"failing"}):t(R,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(Us,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:L(a)})}];function qp({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=y("open")===o,l=s.filter(({failing:m})=>m).map(Ji),c=l.length>1&&t($,{action:{...Cn(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(P,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(Bi,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(Us,{report:e,filter:{failure_group:o},children:wc(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(S,{at:n.first_at})," – ",t(S,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(qi,{jobs:i?s:s.slice(0,Vs),more:Bp(e,n)}),s.length>Vs&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>H(O({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-Vs})})})]})}function zp({report:e}){let n=_e("groups")||yc;return t(h,{children:[t(be,{of:e}),e.truncated&&t(k,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(B,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(qp,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>H(O({groups:n+yc})),children:r(`Show more causes
显示更多原因`)})]})}function Wp(){let e=_("/v1/failures",{...Ve(),from:y("from")||bc,to:y("to")}),n=C(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(Us,{report:o,children:wc(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(E,{title:r(`Failures
失败`),aside:s,children:[t(me,{children:[t(pt,{}),t(On,{usual:bc})]}),t(K,{of:n,children:a=>t(zp,{report:a})})]})}function vc(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function kc({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),vc(o,a=>jt(T({namespace:e,name:a})))],[r(`Pools
资源池`),vc(s,Ot)]]}var Cc=Pd(Tc(),1);var Vp=/[\x00-\x08\x0a-\x1f]/g,fr=e=>e.replace(Vp,n=>String.fromCharCode(9216+n.charCodeAt(0))),Up=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Wt({text:e}){return e.includes("\x1B[")?t(h,{children:Cc.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":Up(o),class:s.includes("bold")?"bold":void 0,children:fr(n)},a))}):t(h,{children:fr(e)})}var Kp=/[^\r]{1,1000}/gu;function _c(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function Gp(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Kp)??[""]).forEach((p,f)=>n.push({stream:a,offset:i,piece:f,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function Qp(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var hr=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of _c(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Sc(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(_c),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Sc([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:Qp(Gp(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function Sc(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Zp=32768,Gs=65536,Xp=8192,Yp=4*Gs,to=({run:e,...n},o={})=>fe(e,"/logs",{...n,...o}),gr=class{constructor(n){this.ref=n}ref;buffer=new hr;missing="";tailOnly=!1;async read(n){let o=await go(to(this.ref,{format:"lines",limit:Gs,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:Zp}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-Xp,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Yp)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-Gs);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var ef=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),br=({text:e,regexp:n})=>n?e:ef(e);function yr({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function wr(e,n,o,s,a){let i=async(u={})=>{let p=await go(to(e,{...n,...u}),{signal:s});return{...await p.json(),missing:p.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:p})=>[u,p])),d=({stream:u,next:p,size:f})=>u!=="both"&&p<Math.min(m.get(u)??0,f);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:p})=>[`${u}_offset`,p]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function Pc(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function vr({line:e,pattern:n}){let[o,s,a]=Pc(e,n);return t("bdi",{children:[t(Wt,{text:o}),s&&t("mark",{children:t(Wt,{text:s})}),t(Wt,{text:a})]})}var Qs=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function Rc(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var kr=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,Ac=(e,n)=>e.findLastIndex(o=>kr(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function Lc(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>kr(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}var jn=20,no=1e4,xr=5e3,nf=20,of=500,Tr=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",te(n).message)}}async listRuns(){let{namespace:n,name:o}=Te(this.request.job),{runs:s}=this.request,a=j(this.request.since),i=[],l;do{let c=_("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+jn,of),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await os(c,this.abort.signal),p=m.filter(g=>g.started_at&&(!g.ended_at||j(g.ended_at)>=a));i.push(...p.map(({id:g,started_at:b})=>({id:g,started_at:b})));let f=m.at(-1);l=f?.archived&&j(f.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&j(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=fe(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await os(i,s.signal).catch(c=>{if(te(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await wr({run:n.id,task:s,shard:a,attempt:i},this.query,xr+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:te(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<nf&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=xr-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};W(["off","已关闭"]);var Oc=["-1h","-24h","-7d","-30d"],Nc=["grep","regexp","ignore_case","task","stream","since","runs"];function Zs({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,y(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===y(e),children:a(i)},i))]})}var rf=e=>Oc.includes(e)?r(`Last {duration}
最近{duration}`,{duration:Z(Ae(e))}):e;function jc({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(Nc.map(c=>[c,i.get(c)??""]));Nc.every(c=>l[c]===y(c))?n():H(O(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:y("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:y("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:y("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(Zs,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(Zs,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(Zs,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:Oc,textOf:rf}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:jn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:no,defaultValue:y("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var sf=200;function af(e){let n=Math.min(_e("runs"),no)||(y("since")?no:jn),o=br({text:y("grep"),regexp:y("regexp")==="true"}),[s,a,i]=[y("task"),y("stream"),y("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:y("ignore_case")==="true"}}var Cr;function lf(e){let n=JSON.parse(e);if(!n.grep)return;if(Cr?.key===e&&Cr.visit!==un.peek())return Cr.search;let o=et(n.since??"",he()),s=new Tr({...n,since:o?dt(o):n.since});return s.run(),s}function cf(e,n){let[o,s]=x(),[,a]=x(0);return ce(()=>{let i=lf(e),l=un.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},sf);return()=>{clearInterval(c),i.stop(),Cr={key:e,visit:l,search:i}}},[e,n]),o}var _r=({run:e,task:n,shard:o,attempt:s},a)=>Re(e.id,{task:n,shard:o,attempt:s,line:a});function mf({request:e,result:{hits:n,state:o}}){let s=pe(()=>yr(e),[e]),a=[{title:r(`Time
时间`),width:xe,cell:({source:c,line:m})=>t(S,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:cs(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(tn,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:_r(c,Qs(m)),children:m.text.trim()?t(vr,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${_r(c)} ${Qs(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(I,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function df({result:{gaps:e,gapCount:n}}){return t(k,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:_r(o),children:`${cs(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},_r(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function uf({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(h,{children:[o==="failed"&&t(k,{tone:"bad",children:n.error}),o==="stopped"&&t(k,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(k,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:xr})}),n.gapCount>0&&t(df,{result:n}),s>0&&t(k,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(k,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(be,{of:n}),a&&t(k,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(ee,{id:a})]})]})}function pf({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(h,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(P,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(uf,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(mf,{request:e,result:n})]})}function $c({id:e,job:n}){let[o,s]=x(0),a=cf(JSON.stringify(af(e)),o);return t(h,{children:[t(jc,{job:n,onRepeat:()=>s(o+1)},un.value),a?t(pf,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(B,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:jn})})]})}var Sr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],sn=10;function ff({job:e}){let n=T(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[U(n),": ",t(S,{at:e.first,job:n})," – ",t(S,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",ft(e.note??"",n)]})}function hf({time:e}){let n=T(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(R,{state:e.state})," ",U(n)," ",t(S,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",ft(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`),e.fix&&t(h,{children:[t("br",{}),t("code",{children:e.fix})]})]})}function Xs(e,n){let o=c=>e.reduce((m,d)=>m+(d[c]??0),0),[s,a]=[o("undecided"),o("left_out")-o("undecided")],i=e.flatMap(c=>c.times??[]).sort((c,m)=>+!c.left_out-+!m.left_out),l=e.flatMap(c=>c.jobs);return t(h,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",a>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:a})," ",s>0&&r(`Times that need your decision: {n}.
需要你决定的时间：{n} 个。`,{n:s})]}),l.slice(0,sn).map((c,m)=>t(ff,{job:c},m)),l.length>sn&&r(`and {n} more
另有 {n} 项`,{n:l.length-sn}),i.slice(0,sn).map((c,m)=>t(hf,{time:c},m)),i.length>sn&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:sn}),(s>0||n)&&t(Je,{name:"again",defaultChecked:n,label:r(`Start new runs instead, which also repeat the tasks that have succeeded
改为启动新的运行，已成功的任务也会重新运行`)},"again")]})}var Fc=()=>({"Accept-Language":re.value}),Dc=e=>F("POST",_("/v1/heal",e),void 0,Fc()),Ys=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function ea({queued:e,jobs:n,times:o}){if(e===0)throw new ve(o?.[0]?.left_out??n[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var Ic=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),ta=e=>e.schedules.length>0||!!e.after,Mc=({zone:e,period:n})=>t(h,{children:[t("div",{class:"columns",children:[t(as,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(as,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(z,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Jc=(e,n)=>({from:is(e,"from",n),to:is(e,"to",n),parallel:V(e,"parallel")});function Bc(e){let n=T(e),o=X(n),s=e.spec?.params??[],a=c=>V(c,"times")==="failed"&&c.has("again"),i=(c,m)=>{let d=V(c,"times"),u={...Jc(c,o),again:d==="again"||a(c),failed:d==="failed",dry_run:m};return F("POST",Y(n,"/backfill",u),{params:vi(c)},Fc())},l=c=>i(c,!1).then(ea);return{verb:r(`Backfill
回填`),effect:Ys,icon:"play",body:t(h,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Mc,{zone:o}),t(ge,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(wi,{params:s}),t($t,{dryRun:async c=>Xs([await i(c,!0)],a(c))})]}),targets:ta(e)?[{name:U(n),requires:yn(n),perform:l}]:[]}}var qc=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:U(e),requires:yn(e),perform:async()=>(await F("DELETE",Y(e,"/backfill"))).times}]});function Pr(e,n,o,s){let a=e.namespace==="*",i=(l,c)=>{let m=Kt(l,"namespace")??e.namespace,d=V(l,"reason"),u=d==="undone"?{undone:!0}:{reason:d},p={...e,...Jc(l,o),...u,namespace:m,again:l.has("again"),dry_run:c};return Dc(p)};return{verb:r(`Make up times
补跑`),effect:Ys,icon:"play",body:t(h,{children:[t(Ic,{}),a&&t(z,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:bo("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(Mc,{zone:o,period:s}),t(ge,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...Sr.map(l=>[l,`${N("skipped")}: ${So(l)}`])]}),t($t,{dryRun:async l=>Xs([await i(l,!0)],l.has("again"))})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:l=>i(l,!1).then(ea)}]}}var na=({undone:e})=>e==="failed"||e==="cancelled";async function Ec(e,n,o){let{namespace:s,job:a,reason:i,scheduled_at:l,until:c}=e,m={namespace:s,job:a,from:l,to:dt(j(c??l)+1),...na(e)?{undone:!0}:{reason:i}},d=p=>Dc({...m,...p}),u=n.has("again")&&!!(await d({dry_run:!0})).undecided;return d({again:u,dry_run:o})}function gf(e){let n=s=>(s.count??1)-(s.healed??0),o=e.filter(s=>na(s)||s.outcome==="skipped"&&s.undone!=="queued"&&n(s)>0);return{verb:r(`Make up times
补跑`),effect:Ys,icon:"play",body:t(h,{children:[t(Ic,{}),o.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:r(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),o.length>sn?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((s,a)=>s+Math.max(n(a),1),0)})}):t($t,{dryRun:async s=>Xs(await Promise.all(o.map(a=>Ec(a,s,!0))),s.has("again"))})]}),targets:o.map(s=>({name:`${U(T(s))} ${Xt(j(s.scheduled_at),X(T(s)))}`,requires:yn(T(s)),perform:a=>Ec(s,a,!1).then(ea)}))}}var oo=e=>[gf(e.filter(n=>!n.upstream?.had_params)),Cn(e.flatMap(n=>n.upstream?.had_params&&na(n)&&n.run_id&&n.result?{...n,id:n.run_id,state:n.result}:[]))];function zc({id:e,job:n}){let{namespace:o,name:s}=Te(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=de(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(h,{children:[t($,{action:Bc(n)}),ta(n)&&t($,{action:Pr({namespace:o,job:s},U(e),X(e))}),l&&t($,{action:qc(e)})]});return t(P,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t($e,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:xe,cell:m=>t(S,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(R,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(ee,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>N(m.trigger)},{title:r(`Details
详情`),cell:m=>t(D,{text:m.blocked??Ne(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var bf=e=>e.split(Ci).map((n,o)=>o%2?t(ee,{id:n},o):n),yf=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Wc({text:e,job:n}){return t(h,{children:e.split(yf).map((o,s)=>s%2?t("code",{children:o},s):bf(ft(o,n)))})}function $n({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${Ao(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(Wt,{text:l}):t(Wc,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Wc,{text:i.text,job:n})})]},s)})})}var Rr=(e,n)=>`${e}@${n??""}`;function oa({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(R,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(R,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(R,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(R,{state:"partial",children:`${N("healed")} ×${L(n)}`}):a==="succeeded"||n>0?t(R,{state:"healed"}):null}function wf({fire:e}){let n=T(e),o={from:e.scheduled_at,to:dt(j(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=C(Y(n,"/times",o));return t(K,{of:s,children:({times:a,count:i})=>t(h,{children:[t(I,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(S,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function vf({job:e,at:n}){let o={on:["fire","run"],job:e},s=C(Y(e,"/why",{at:n,lang:re.value}),o),i=C(Y(e,"/fires",{from:n,to:dt(j(n)+1),per_page:10}),o).data?.items.find(l=>j(l.scheduled_at)===j(n));return t(h,{children:[t(ne,{rows:[[r(`Job
作业`),t(tt,{id:e})],[r(`Due
计划时间`),t(S,{at:n,job:e})],[r(`Until
至`),i?.until&&t(S,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(ee,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(ee,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(S,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(ee,{id:i.healed_by}),t(oa,{fire:i})]})]]}),t(K,{of:s,children:l=>t($n,{why:l,job:e})}),i?.until&&t(wf,{fire:i}),t("div",{class:"actions",children:i&&oo([i]).map(l=>t($,{primary:!0,action:l},l.verb))})]})}function Ar(){let[e,n]=y("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!et(n,0)?null:t(vo,{title:r(`A due time of {job}
{job} 的一次计划`,{job:U(e)}),wide:!0,onClose:()=>H(O({open:null})),children:t(vf,{job:e,at:n},y("open"))})}var Hc=26,kf=4,xf=["25","50","200"],Lr=e=>`${e.due??""} ${e.run_id??""}`,aa=(e,n,o)=>n.run_id&&n.cells?Re(n.run_id,{task:o}):O({open:Rr(e,n.due)}),ro=e=>j(e.for??e.due),En=e=>e.ended_at??e.state==="running"?kn(e,he()):0,ra=(e,n)=>Ae(e.durations?.[n]??"")||0;function Tf(e){let n=e.flatMap(o=>o.state==="succeeded"?En(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function sa(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[Xt(ro(n),X(e)),N(o||"undecided"),s&&So(s),i>1&&`×${i}`],En(n)>0&&Z(En(n)),a&&_i(a,e)].filter(Boolean).join(" · ")}function Cf(e,n,o){if(n.state==="skipped")return sa(e,n);let s=ra(n,o);return[Xt(ro(n),X(e)),N(n.cells?.[o]??""),s>0&&Z(s)].filter(Boolean).join(" · ")}function Uc({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=Be(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(se,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function _f({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>ra(l,s))),i=l=>{let c=l.state==="skipped"?ls(l.state,l.reason):l.cells?.[s],m=`${o}: ${Cf(e,l,s)}`;return c&&t(Uc,{state:c,to:aa(e,l,o),label:m,share:ra(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},Lr(l)))]})}function Sf({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=Q(null);ue(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Lo(a,n.length,Hc),c=Math.max(1,...s.map(En)),m=X(e),d=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Hc}px`}}),u=s.map(ro),p=(Math.max(...u)-Math.min(...u))/s.length,[f,g]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?Z(c):r(`Duration
耗时`)}),s.map(b=>t("td",{title:sa(e,b),children:t("span",{class:Be(b.state).tone,style:{height:`${En(b)/c*100}%`}})},Lr(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((b,v)=>t("td",{children:v%kf===0&&t("span",{children:Me(ro(b),m).slice(f,g)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((b,v)=>t("th",{scope:"col",children:t(Uc,{state:ls(b.state,b.reason),to:aa(e,b),label:sa(e,b),stop:v===s.length-1})},Lr(b)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((b,v)=>t(_f,{id:e,columns:s,task:b,row:i+v},b)),d(n.length-l)]})]})})}var Vc={factor:1.5,by:1e3};function Pf(e,n){let o=s=>{let a=En(s);return a?t("span",{class:"spaced",children:[t(nt,{run:s}),n>0&&a>n*Vc.factor&&a>n+Vc.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ke,{})};return[{title:r(`Due
计划时间`),width:xe,cell:s=>t("a",{href:aa(e,s),children:t(S,{at:ro(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Po,{state:s.state,reason:s.reason}),s.count>1&&`×${L(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(Ft,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function Kc({id:e}){let n=Math.min(_e("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=C(Y(e,"/grid",{runs:n}),o),a=C(Y(e,"/why",{lang:re.value}),{...o,every:5e3}).data,i=Tf(s.data?.columns??[]),l=t(h,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:Z(i)})}),t(Ue,{label:r(`Due times
计划时间`),value:String(n),options:xf.map(c=>[c,c]),onChange:c=>H(O({runs:c}))})]});return t(h,{children:[t(be,{of:s.data}),t(P,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(K,{of:s,children:c=>c.columns.length===0?t(B,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Sf,{id:e,grid:c})})}),!!s.data?.columns.length&&t(I,{label:r(`Due times
计划时间`),columns:Pf(e,i),rows:s.data.columns,keyOf:Lr,empty:""}),a&&t(P,{title:r(`Current status
当前情况`),children:t($n,{why:a,job:e})}),t(Ar,{})]})}var Fn={width:176,height:44},Nr={x:56,y:14},Or=16,Rf=2e4;function ia(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function la(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function Af(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function ca(e,n=[]){let o=ia(e),s=la(o),a=[],i=[];s.forEach((b,v)=>i[b]=Math.max(i[b]??Fn.width,n[v]??0));let l=[Or];for(let b of i)l.push((l.at(-1)??0)+b+Nr.x);let c=(b,v,w)=>{let A={x:l[b]??0,y:0,width:i[b]??0,height:v,sources:w};return(a[b]??=[]).push(A),A},m=s.map(b=>c(b,Fn.height+Nr.y,[])),d=0,u=o.flatMap((b,v)=>b.map(w=>{let[A=0,M=0]=[s[w],s[v]],J=[],ie=m.slice(w,w+1);if(d+M-A<=Rf)for(let we=A+1;we<M;we++,d++)J.push(...ie=[c(we,Nr.y,ie)]);return m[v]?.sources.push(...ie),{from:w,to:v,through:J}}));a.forEach(Af);let p=a.flat(),f=p.reduce((b,v)=>Math.min(b,v.y-v.height/2),0)-Or;for(let b of p)b.y-=f;let g=p.reduce((b,v)=>Math.max(b,v.y+v.height/2),0)+Or;return{places:m,edges:u,width:(l.at(-1)??0)-Nr.x+Or,height:g}}var Qc=300,Gc=100,ma=e=>e.replace(/\d+/g,"*");function Zc(e){let n=ia(e),o=la(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/Gc),a=e.map(({name:c},m)=>`${o[m]??0} ${ma(c)}`),i=new Set(a).size<=Gc?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(ma(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",f=m.length===1?p:d.size===1?ma(p):`${p}, …`;return{name:c,label:f,members:m,depends_on:[...u]}})}function Lf(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function Nf(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function Of(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function Xc(e,n){let o=new AbortController;return Lf(e,n,o.signal),Nf(e,n,o.signal),Of(e,o.signal),()=>o.abort()}var Yc=2,jf=.25,$f=.6,Ef=200,em=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),tm=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),Ff=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function Df(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:em(e),m=Ff(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(tm(e,n),jf);return{scale:Math.min(Math.max(o*s,u),Yc),at:d,on:c}}function If(){let e=Number(y("zoom"));return e>=1e-4&&e<=Yc?e:1}function nm(e,n){let[o,s]=x(()=>({scale:If()})),{scale:a}=o,i=Q(a);ue(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),ce(()=>{let c=setTimeout(()=>Se({zoom:a===1?null:Number(a.toPrecision(4))}),Ef);return()=>clearTimeout(c)},[a]);let l=pe(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,p)=>Df(u,n,p,m,d)),fit:()=>c(m=>({scale:tm(m,n)})),show:({x:m,y:d,width:u},p)=>c((f,g)=>({scale:p&&g<$f?1:g,at:{x:m+u/2,y:d},on:em(f)}))}},[e,n]);return ue(()=>e.current?Xc(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}var Dn=400,jr=600,om=800,Mf=.2,Jf=5,$r=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function Bf(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function qf(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<jr?jr:jr/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!$r(e,d,u))continue;let[p,f]=$r(e,d)&&$r(e,u)?[s,jr*2]:[a,i];p.length<f&&p.push(Bf(d,m,u))}return[...s,...a].join("")}function zf({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=Be(c?"":l),d=l==="failed"||l==="running"?Jf/n:0,u=Math.max(Fn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(h,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function Wf({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:p}=Be(i??""),f={left:`${e.x}px`,top:`${e.y-Fn.height/2}px`,width:`${e.width}px`,height:`${Fn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:f,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(se,{name:p}),t("strong",{children:a}),t("small",{children:[i&&N(i),l].filter(Boolean).join(" · ")})]})}function rm({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=xn(e),[m,d]=x(0),[u,p]=x(0),f=({currentTarget:A})=>{d(A.scrollLeft-A.scrollLeft%Dn),p(A.scrollTop-A.scrollTop%Dn)},g={x:m-Dn,y:u-Dn,width:c.width+3*Dn,height:c.height+3*Dn},b={x:g.x/n,y:g.y/n,width:g.width/n,height:g.height/n},v=s.places.flatMap((A,M)=>a[M]&&$r(b,A)?[[A,a[M],M]]:[]),w=v.length>om||n<Mf;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:f,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?A=>o(1/n,{x:A.clientX,y:A.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:g.width,height:g.height,viewBox:`${b.x} ${b.y} ${b.width} ${b.height}`,style:{left:`${g.x}px`,top:`${g.y}px`},children:[v.length<=om&&t("path",{d:qf(b,s)}),w&&t(zf,{vertices:v,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&v.map(([A,M,J])=>t(Wf,{place:A,of:M,to:i(J),current:J===l},J))})]})})}var sm=1.4,Hf=["running","pending","waiting","failed"];function Vf(e,{places:n}){let o=Hf.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[0]}function Uf(e,n,o){let s=y("run"),a=Q(void 0);ue(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=Q(void 0);ue(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function Kf({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/sm),children:t(se,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(sm),children:t(se,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function da({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=Q(null),l=Q(null),c=nm(l,e),{show:m}=c,d=e.places[s??-1];return Uf(i,m,d?void 0:Vf(n,e)),ue(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(Kf,{camera:c}),t(rm,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}W(["off","已关闭"]);var ua=e=>_e("match")%Math.max(e,1);function am({matches:e,found:n}){let o=ua(e),s=a=>Se({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:y("find"),onInput:a=>Se({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[L(o+1)," / ",L(e),": ",n.name]}):y("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(se,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(se,{name:"right"})})]})]})}var im=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function Rt(e="skipped"){return im.indexOf(im.includes(e)?e:"running")}var lm=e=>[...e].sort((n,o)=>Rt(n.state)-Rt(o.state));function Gf(e){let n=lm(e)[0]?.state;return n?{state:n,detail:`${L(e.filter(o=>o.state===n).length)} / ${L(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var Qf=48;function cm(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+Qf)}function mm({tasks:e,linkOf:n}){return t(I,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(R,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:lm(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function Zf(e,n){return y("graph")==="table"?"table":e&&!n&&y("graph")!=="all"?"groups":"all"}function Xf({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>H(O({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(Ue,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Yf({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=pe(()=>{let d=Zc(e);return{groups:d,layout:ca(d,cm(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...Gf(u),group:!0}}),c=d=>{let[u,p]=i(s[d]);return u&&!p?o(u):O({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===y("group"));return t(h,{children:[t(da,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(mm,{tasks:i(s[m]),linkOf:o},m)]})}function eh({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=pe(()=>ca(e,cm(e.map(({name:c})=>c))),[n]);return t(da,{layout:l,boxes:e.map(c=>Wn(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function Er(e){let{tasks:n,linkOf:o}=e,s=To(y("find")),a=n.length>Qc,i=Zf(a,s.length>0),l=n.filter(({name:m})=>Wn(m,s)),c=i==="all"&&s.length>0?l[ua(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(am,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(Xf,{form:i,large:a})]}),i==="table"&&t(mm,{tasks:l,linkOf:o}),i==="groups"&&t(Yf,{...e}),i==="all"&&t(eh,{...e,words:s,found:c})]})}function th({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function pa(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=th(e),d=e.items?.find(p=>p.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:N(m),note:d&&Ao(d)};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&Z(Ae(c));return{name:n,depends_on:o,state:s,detail:i>1?`${L(l)} / ${L(i)}`:u}}function dm({id:e,job:n}){let{namespace:o,name:s}=Te(e),a=_("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=C(n?a:null,{on:["run"],job:e}).data?.items??[],l=y("run")||i[0]?.id,c=C(l?fe(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(pa),u=new Map(d?.map(b=>[b.name,b])),p=y("run")&&m?m.version:n?.version,f=p===m?.version?d:n?.spec?.tasks.map(({name:b,depends_on:v,driver:w})=>({...u.get(b)??{name:b,detail:w},depends_on:v}));if(!f)return t(B,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(h,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(ee,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:y("run"),onChange:b=>H(O({run:b.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[Xt(j(Yt(b)),X(e))," · ",N(_o(b))]},b.id))]})]});return t(P,{title:r(`Tasks
任务`),actions:g,children:[t(ae,{of:c}),t(Er,{tasks:f,shape:`${p??0} ${f.length}`,linkOf:b=>m&&u.has(b.name)?Re(m.id,{task:b.name}):De(e,"source")})]})}function nh({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=_("/v1/cron",{...o,namespace:s,job:a,n:1,lang:re.value}),l=C(n.cron?i:null).data?.words,c=u=>u&&t(S,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:p,from:f,to:g},b)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:Ct(p)}):[c(f)," – ",c(g)]},b)),d=n.cron&&t(h,{children:[l," ",t("a",{class:"mono",href:_("/ui/cron",{...o,job:e}),children:n.cron})]});return t(ne,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),Ct(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(ut,{of:n.params})],[r(`Jitter
随机延迟`),Ct(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&N(n.overlap)],[r(`Start deadline
启动期限`),Ct(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function oh({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:rs(c),date:Qt(Me(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):l.length>0?r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`):r(`A scheduled time occurs twice, and the job does not run for it.
有一个计划时间出现两次，作业不会为它运行。`);return t("li",{"data-shift":o,children:[t(R,{state:i?"late":"none",children:N(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(S,{at:u,job:e},u))})]})]})}function pm(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var fm=e=>[Qt(e.date,{dateStyle:"full"}),...pm([e])].join(" · "),um={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function rh({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>Qt(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in um?e[e.indexOf(o)+(um[d.key]??0)]:void 0;u&&(d.preventDefault(),Se({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=n.find(({date:b})=>b===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],g=fm(d)+(p?` · ${N(p.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Se({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&Qt(d[0].date,{month:"long"})}),l.map((p,f)=>t("small",{"aria-hidden":!0,children:p},f)),d.map(m)]},u))})}function sh({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:fm(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(S,{at:s,job:e})," ",a&&N(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function ah({id:e}){let n=Me(yo.value,X(e)).slice(0,10),o=_e("year")||Number(n.slice(0,4)),s=si.value==="job"?null:X(),a=C(Y(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:O({year:o+d,day:null}),"aria-label":u,title:u,children:t(se,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===y("day"))??l.find(({date:d})=>d===n)??l[0],m=t(h,{children:[t("span",{class:"muted",children:[pm(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:rs(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(P,{title:o,actions:m,children:t(K,{of:a,children:d=>t(h,{children:[c&&t(sh,{id:e,day:c}),t(rh,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",N("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):N("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(oh,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function hm({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(B,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(h,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(nh,{id:e,block:s})},a)),t(ah,{id:e})]}):t(B,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function gm({id:e}){let n=y("form")==="json"?"json":"hcl",o=C(Y(e,"/source",{version:_e("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(P,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(Ue,{label:r(`Source
源码`),value:n,options:a,onChange:i=>H(O({form:i}))}),class:"source",children:t(K,{of:o,children:({text:i,verified:l})=>t(h,{children:[!l&&t(k,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(Bt,{label:r(`Source
源码`),text:i})]})})})}var Ee=(e="")=>Ae(e)||0,At=({of:e})=>e?t(h,{children:Z(Ee(e))}):t(ke,{});function so({of:e}){if(!e?.before)return t(ke,{});let n=Math.round((Ee(e.usual)/Ee(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(R,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:Z(Ee(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function Fr(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var ao=["succeeded","failed","cancelled"],an=({from:e,to:n},o)=>(o-j(e))/(j(n)-j(e))*100;function fa(e,n){let[o,s,a]=[j(n.from),j(n.to),fn(e.timezone)];return s-o<=ni?`${Zt(o,a)} ${Me(o,a).slice(11,16)}`:s-o<2*oi?Zt(o,a):`${Zt(o,a)} – ${Zt(s-1,a)}`}function Dr({job:e},{from:n,to:o}){return _("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:ao.join(",")})}var ha=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function ga(e,n){let{median:o,longest:s}=n;return[fa(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:ha(e,n)}),...ao.map(a=>n[a]>0&&`${L(n[a])} ${N(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:Z(Ee(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:Z(Ee(s))})].filter(Boolean).join(" · ")}function bm(e){let n=o=>Math.max(0,...e.map(s=>Ee(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function ih(e,{from:n,to:o}){let s=an(e,j(n));return{left:`${s}%`,width:`${an(e,j(o))-s}%`}}var ym=(e,n)=>`${Math.min(Ee(e)/n,1)*100}%`;function lh({period:e,ceiling:n}){return t(h,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:ym(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:ym(e.median,n)}})]}),t("span",{class:"trend-results",children:ao.map(o=>e[o]>0&&t("span",{class:Be(o).tone,style:{flexGrow:e[o]}},o))})]})}function ch({trend:e}){let n=fn(e.timezone),o=$i(j(e.from),j(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>an(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${an(e,s)}%`},children:a==="minute"?Me(s,n).slice(11,16):Zt(s,n)},s))})}function mh(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),ao.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Be(e).tone}`})," ",N(e)]},e))]})}function ba({trend:e,periods:n,label:o}){let[s,a]=x(),i=n.find(({from:m})=>m===s)??n.at(-1),l=bm(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(g=>g===m.target),f={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];f===void 0||m.altKey||(m.preventDefault(),d[f]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:Z(l)}),t("span",{children:Z(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:Dr(e,m),style:ih(e,m),"aria-label":ga(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(lh,{period:m,ceiling:l})},m.from))}),t(ch,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&ga(e,i)}),t(mh,{})]})]})}function wm({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>Ee(a))),s=(a,i,l)=>{let c=an(e,j(a.from));return`M${c} ${i}v${-l}h${(an(e,j(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,Ee(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function vm({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>fa(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:Dr(e,a),children:L(ha(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(At,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(At,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>L(a)},{title:r(`Failures
失败`),cell:({failed:a})=>L(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>L(a)}];return t(I,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}W(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var km={name:"30d",title:"30 days",step:"day"},xm=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},km,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Tm=()=>xm.find(({name:e})=>e===y("range"))??km;function Ir(e){let{name:n,step:o}=Tm();return{from:`-${n}`,step:o,tz:e}}function Mr(){return t(Ue,{label:r(`Period
时间范围`),value:Tm().name,options:xm.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>H(O({range:e,row:null}))})}function Cm(e,n,o){let s=Y(e,"/trend",{...Ir(X(e)),task:o});return C(n?s:null,{on:["run"],job:e,every:5*ko})}function dh({id:e,trend:n}){let o=y("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=Cm(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=y("view")==="table"?vm:ba,d=t(h,{children:[o&&t("a",{href:O({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:Z(Ee(l.change.usual))})}),l?.change?.slowdown&&t(so,{of:l.change}),t(Ue,{label:r(`Show as
显示方式`),value:m===ba?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>H(O({view:u}))})]});return t(P,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(B,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function uh({trend:e}){let n=(a,i,l)=>Ee(l.change?.[a])-Ee(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:O({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(so,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(wm,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(At,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(At,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>L(a.reduce((i,{failed:l})=>i+l,0))}];return t(P,{title:r(`Tasks
任务`),actions:t(Fr,{}),class:"trend-tasks",children:[t(I,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===y("task"),empty:""}),e.more_tasks&&t(k,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function _m({id:e}){let n=Cm(e,!0);return t(h,{children:[t("div",{class:"filters",children:t(Mr,{})}),t(be,{of:n.data}),t(K,{of:n,children:o=>t(h,{children:[t(dh,{id:e,trend:o}),o.tasks.length>0&&t(uh,{trend:o})]})})]})}function ph({of:{changed:e,changes:n}}){return e?t(h,{children:[t("p",{children:r(`This version is applied again as a new version. Your job file is not changed.
该版本将作为新版本再次应用。您的作业文件不会改变。`)}),n.length>0&&t(rn,{changes:n})]}):t(k,{tone:"info",children:r(`The job already has these settings, so a rollback changes nothing.
作业已经是这些设置，回滚不会带来任何更改。`)})}var Sm=(e,n)=>({verb:r(`Roll back to version {version}
回滚到版本 {version}`,{version:String(n)}),icon:"retry",body:t(li,{dryRun:Y(e,"/rollback",{dry_run:!0}),body:{version:n},children:o=>t(ph,{of:o})}),targets:[{name:U(e),requires:yn(e,"apply"),perform:async()=>{let{changed:o}=await F("POST",Y(e,"/rollback"),{version:n});if(!o)throw new ve(r(`Nothing was changed, and no version was created.
没有任何更改，也没有创建新版本。`))}}]});function Pm(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var ya=2e3;function Rm({side:e,change:n}){return t(h,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function fh({diff:e}){let n=Pm(e.unified);if(n.length+e.changes.length===0)return t(B,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(h,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(h,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,ya).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Rm,{side:s,change:i?"removed":""}),t(Rm,{side:a,change:i?"added":""})]},l))})]}),n.length>ya&&t(B,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-ya})}),!e.verified&&t(k,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(rn,{changes:e.changes})]})}function hh({id:e,versions:n,deleted:o}){let[s=0]=n,a=_e("to")||s,i=_e("from")||(n.find(d=>d<a)??a),l=C(Y(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:f=>H(O({from:i,to:a,[d]:f.currentTarget.value})),children:n.map(f=>t("option",{value:f,children:r(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(h,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t($,{action:Sm(e,d)},d))]});return t(P,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(B,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(K,{of:l,children:d=>t(fh,{diff:d})})})}function gh({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var bh=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:O({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Ne(s),children:t(R,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:xe,cell:n=>t(S,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(Js,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(D,{text:gh(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:De(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(D,{text:Os(n)})}];function Am({id:e,job:n}){let o=C(Y(e,"/versions"),{on:["job"],job:e});return t(K,{of:o,children:({items:s})=>t(h,{children:[t(be,{of:o.data}),t(I,{label:r(`Versions
版本`),columns:bh(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(_e("to")||s[0]?.version),empty:""}),t(hh,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}W(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Lm=[{name:"history",title:"History",View:Kc},{name:"trends",title:"Trends",View:_m},{name:"graph",title:"Graph",View:dm},{name:"logs",title:"Logs",View:$c},{name:"schedule",title:"Schedule",View:hm},{name:"backfills",title:"Backfills",View:zc},{name:"versions",title:"Versions",View:Am},{name:"source",title:"Source",View:gm}];function yh({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(vn,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(h,{children:[t(S,{at:n.next,job:e})," · ",t(wn,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(h,{children:[t(S,{at:n.paused_at,job:e})," ",Ne(n.pause?.by)]});return t(ne,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ai,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Ri).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:Re(n.next_delayed.id),children:t(S,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(S,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(S,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[vh(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],...kc(n),[r(`Labels
标签`),n.labels&&t(ut,{of:n.labels,to:l=>_("/ui/jobs",{label:l})})]]})}function wh({id:e,tab:n}){let o=C(Y(e,"",{lang:re.value}),{on:["job","run","fire"],job:e}),s=C(o.error?.status===404?Y(e,"/versions"):null).data,a=Lm.find(({name:p})=>p===n);if(!a)return t(ai,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=Te(e),d=i&&t(h,{children:[t($,{primary:!0,action:Co(l),shortcut:"r"}),t($,{action:i.paused?di(l):mi(l)}),t($,{action:ui(l)}),t($,{action:Eo({namespace:c,job:m},i.silence)}),!Ce({to:"apply",namespace:c})&&t("a",{class:"button",href:_("/ui/edit",{job:e}),children:[t(se,{name:"edit"}),r(`Edit
编辑`)]}),t($,{action:pi(l)})]}),u=i?t(Oo,{job:i}):s&&t(R,{state:"deleted"});return t(E,{title:`${U(e)} · ${r(a.title)}`,heading:t(Le,{id:e}),aside:u,actions:d,zone:X(e),children:[!s&&t(ae,{of:o}),s&&t(k,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!Ce({to:"apply",namespace:c})&&t("a",{href:De(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(yh,{id:e,job:i}),i&&t(Rl,{job:i}),i??s?t(h,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Lm.map(p=>t("a",{href:De(e,p.name),"aria-current":p===a?"page":void 0,children:r(p.title)},p.name)),t("a",{class:"away",href:_("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:Ga(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(Pe,{})]})}function vh(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}function kh(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function Nm(e){return`\uFEFF${e.map(n=>`${n.map(kh).join()}\r
`).join("")}`}var xh=1e5;async function Th(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await Li(e,xh),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([Nm([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&We(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&We(ji(l))}function Jr({address:e,format:n}){let[o,s]=x(!1);return t("button",{onClick:()=>{o||(s(!0),Th(e,n).catch(i=>We(te(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(se,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var Br=e=>Rr(T(e),e.scheduled_at);function Ch({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&j(o)>he()?"committed":n??(e==="ran"&&s?"running":e)}function _h({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(Po,{state:n?"skipped":Ch(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:O({open:Br(e)}),children:["×",L(e.count)]}),t(oa,{fire:e})]})}var Sh=()=>[{title:r(`Due
计划时间`),width:Tn(),cell:e=>t("a",{href:O({open:Br(e)}),children:t(S,{at:e.scheduled_at,job:T(e)})})},Ro(),{title:r(`Outcome
结果`),width:290,ownLine:!0,cell:e=>t(_h,{fire:e})},{title:r(`Cause
原因`),least:200,ownLine:!0,cell:e=>t(Ft,{of:e,job:T(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(nt,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.run_id??e.healed_by})}],Om=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],Ph={name:"ledger",header:[...Om,"cause"],rowOf:e=>[...Om.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},Rh=["succeeded","failed","skipped","cancelled","ran","undecided"],Ah=[...Sr,"lost"];function Lh(){let{job:e,q:n,label:o}=Ve();return[Hn(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function Nh(){let[e,n]=[y("outcome"),y("reason")];if(!(e&&e!=="skipped"))return n?Sr.includes(n)?n:void 0:e?"":"undone"}function Oh({selection:e,rows:n}){let o=Nh();if(o!==void 0){let[s,a]=[et(y("from"),he()),et(y("to"),he())];return t($,{action:Pr(Ve(),Lh(),X(),{from:s,to:a,times:o})})}return!e.offered||!oo(n).some(({targets:s})=>s.length>0)?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function jh(){let e={...Ve(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,y(a)]))},n=de("/v1/fires",e,{on:["fire","run"]}),o=en(n,n.address,Br),s=t(h,{children:[t(Ut,{selection:o,actions:oo(o.rows)}),o.rows.length===0&&t(Oh,{selection:o,rows:n.rows??[]}),t(Jr,{address:n.address,format:Ph})]});return t(E,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(me,{children:[t(pt,{}),t(He,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:Rh}),t(He,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:Ah}),t(On,{})]}),t(An,{list:n,label:r(`Ledger
台账`),columns:Sh(),keyOf:Br,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(Ar,{})]})}var wa=5,va=({names:e=[],labels:n})=>[e.join(", "),zn(n).join(", ")].filter(Boolean).join(" · ");function $m({request:e}){return t(ne,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(Ne).join(", ")],[r(`Parameters
参数`),e.params&&zn(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&va(e.nodes)],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function jm(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=fe(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(h,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t($m,{request:n.request}),t(z,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>F("POST",i,{comment:V(l,"comment"),attempt:o.attempt.number})}]:[]}}var ka=e=>e.items?.find(n=>n.wait);function qr({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=ka(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(k,{tone:"info",children:[o.slice(0,wa).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(D,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:T(e)}),re.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(ee,{id:a.wait.run_id}),s.request&&t(h,{children:[t($,{primary:!0,action:jm(e,s,a,!0)}),t($,{action:jm(e,s,a,!1)})]})]}),s.request&&t($m,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>wa&&r(`and {n} more
另有 {n} 项`,{n:o.length-wa})]})}W(["manual","手动"]);function xa({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&j(e.scheduled_at)>he()?"committed":_o(e)})}function $h({run:e}){return t(h,{children:[e.side&&t(h,{children:[t("span",{class:"tag",title:Ta(),children:r(`side run
旁路运行`)})," "]}),e.idle?N("no_work"):(!e.side||(e.failure??e.cause??e.reason))&&t(Ft,{of:e,job:T(e)})]})}var Ta=()=>r(`This is a side run, because it was given other parameters or nodes. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),In=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.id})},Ro(),{title:r(`State
状态`),width:124,cell:e=>t(xa,{run:e})},{title:r(`Due
计划时间`),width:Tn(),cell:e=>t("a",{class:"quiet",href:Re(e.id),tabIndex:-1,children:t(S,{at:Yt(e),job:T(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(nt,{run:e})},{title:r(`Started by
发起者`),width:102,show:"minor",cell:e=>t("span",{title:`${Vn(e)}
${r(`Trigger
触发方式`)}: ${N(e.trigger)}`,children:Vn(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(Et,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t($h,{run:e})}],Eh=()=>In().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),Em={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:Yt,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&kn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:({failure:e,cause:n,reason:o,other_failures:s=[]})=>[(e??n)?.text??o,...s.map(a=>a.failure?.text)].join("; "),error_line:e=>e.error_line},Fh={name:"runs",header:Object.keys(Em),rowOf:e=>Object.values(Em).map(n=>n(e))},Dh=["state","trigger","node","from","to","by","failure_group"];function Ih(){let e={...Ve(),...Object.fromEntries(Dh.map(s=>[s,y(s)])),...y("state")==="failed"&&{state:"",failure_group:y("failure_group")||"any",by:y("by")||"ended"}},n=de("/v1/runs",e,{on:["run"]}),o=en(n,n.address,s=>s.id);return t(E,{title:r(`Runs
运行`),fill:!0,actions:t(h,{children:[t(Ut,{selection:o,actions:[Cn(o.rows),$o(o.rows)]}),t(Jr,{address:n.address,format:Fh})]}),children:[t(me,{children:[t(pt,{}),t(je,{name:"node",label:r(`Node
节点`)}),t(He,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(He,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(On,{}),t(je,{name:"by",label:r(`Period applies to
时段依据`),text:y("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(je,{name:"failure_group",label:r(`Cause
原因`),text:y("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(An,{list:n,label:r(`Runs
运行`),columns:y("state")==="failed"||y("failure_group")?Eh():In(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Ca={on:["run"],every:2e3};function Mh({id:e}){let n=C(Y(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&Ce({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t(Le,{id:e})})," ",s&&t(R,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(ae,{of:n})]}),a&&t($,{primary:!0,action:Co([o])})]})}var Jh=()=>In().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:Re(n.id),children:t(Le,{id:T(n)})})}:e),Bh=20;function qh({id:e}){let{data:n}=C(fe(e,"",{no_output:!0}),{...Ca,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:Re(e),children:U(T(n))})]}),t(qr,{run:n})]}):null}function zh({namespace:e}){let n={namespace:e,started_by:Ie(e)?void 0:Ye.value?.name},o=C(_("/v1/runs",{...n,state:"pending,running",per_page:200}),Ca),s=C(_("/v1/runs",{...n,per_page:50}),Ca),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==Ye.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!lt(c))}];return t(h,{children:[a?.slice(-Bh).map(({id:c})=>t(qh,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(P,{title:c,children:[t(ae,{of:m}),t(I,{tall:!0,label:c,columns:Jh(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function Wh(){let e=Ye.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!Ie()&&Ie(o)));return t(E,{title:r(`My jobs
我的作业`),children:[e.length===0?t(B,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(T).map(o=>t(Mh,{id:o},o))}),[...n,"*"].map(o=>t(zh,{namespace:o},o))]})}var _a=["draining","maintenance","standby"],Fm=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>F("PUT",dn(o,"/status"),n(s))})),io=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(h,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(k,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(k,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(z,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Je,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ge,{name:"status",label:r(`Node status
显示状态`),options:_a.map(o=>[o,N(o)])})]}),targets:Fm(e.filter(o=>o.status!=="left"),o=>({status:_a.find(s=>s===V(o,"status")),deadline:bn(o,"deadline","30m"),force:o.has("force")}))}),lo=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Fm(e.filter(n=>[..._a,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function Hh({name:e,labels:n={}},o){let s=fi(V(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await F("POST",dn(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var Dm=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:zn(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>Hh(e,n)}]:[]});var Im=(e,n)=>V(e,n)?Number(V(e,n)):void 0;async function Mm(e,n){let o=bi(n),s={script:V(n,"command"),nodes:o,all_nodes:!o,user:Kt(n,"user"),timeout:bn(n,"timeout","5m"),max_parallel:Im(n,"parallel"),max_failures:Im(n,"failures")};return F("POST",_(e,{namespace:Kt(n,"namespace")}),s)}var Vh=async e=>t(yi,{plan:await Mm("/v1/commands/plan",e)}),Sa=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(z,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(gi,{candidates:n=>_("/v1/nodes",{q:n,per_page:hi+1}),initial:e}),t($t,{dryRun:Vh}),t("div",{class:"field-grid",children:[t(z,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:mt(),required:!0}),t(z,{name:"user",label:r(`Run as user
运行用户`)}),t(z,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(z,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(z,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>H(Re((await Mm("/v1/commands",n)).id))}]});var Uh=e=>[2,10,50].filter(n=>e>=n).length;function Jm(){let e=C("/v1/nodes/rtt",{on:["node"],every:1e4});return t(P,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(K,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Uh(l),children:i!==c&&(l?.toFixed(l<10?1:0)??t(ke,{}))},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var Bm=["region","label","version"],zm=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Kh({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:Gt({region:null,label:null,[e]:n}),title:n,children:n}):t(ke,{})}function qm({by:e,name:n,states:o,n:s}){if(s===0)return t(h,{children:"0"});let a=t(R,{state:o.at(-1)??"",children:L(s)});return e==="version"||!n?a:t("a",{href:Gt({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var Gh=e=>[{title:zm(e),cell:({name:n})=>t(Kh,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${L(n)} / ${L(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(qm,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(qm,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>L(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>L(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Ge,{used:n,limit:o})}];function Wm({summary:e}){let n=Bm.find(i=>i===y("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=Bm.map(i=>[i,zm(i)]),a=e[`${n}s`];return t(P,{title:o,class:"worker-totals",actions:t(Ue,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Se({by:i})}),children:[t(I,{label:o,columns:Gh(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}W(["leader","主节点"],["worker","工作节点"]);var Wr={on:["node","leader"],every:1e3},Hr=(e={})=>C(_("/v1/nodes/summary",e),{on:["node"],every:3e3}),Vr=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,zr=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),Pa=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Ra({node:e}){if(!e.lease_until)return t(ke,{});let n=j(e.lease_until)-he();return n>0?t("span",{class:"ticking",children:Z(n)}):t(R,{state:"down",children:r(`expired
已过期`)})}function Aa({node:e}){let n=Ae(e.clock_offset??"");return Number.isNaN(n)?t(ke,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+Z(n)})}var La=({node:e})=>e.no_jobs?t(h,{children:r(`no jobs
不运行作业`)}):t(Ge,{used:e.load,limit:e.capacity});function Hm({total:e=0,available:n=0}){return e?t(Ge,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ke,{})}function Na({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Um=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:qn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:zr(e)}):zr(e)},{title:r(`Load
负载`),width:180,cell:e=>t(La,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>L(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Hm,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Hm,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Ra,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Aa,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Pa(e)||t(ke,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Vm="/v1/nodes?role=server&per_page=1000",Km=[{to:"administer"},{to:"apply"}],Qh=100,Zh=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Xh({summary:e}){let{q:n,label:o}=Ve(),s={q:n,label:o,region:y("region").trim(),state:y("state")},a=Hr(s).data?.workers,i=_("/v1/nodes",{role:"worker",...s,page_token:y("page"),per_page:Qh}),l=C(i,Wr),c=en(l,i,({name:u})=>u,Km),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(P,{title:r(`Workers
工作节点`),class:"workers",actions:t(h,{children:[t(Ut,{selection:c,actions:[io(c.rows,Vr(e)),lo(c.rows)]}),c.rows.length>0&&t($,{action:Sa(c.rows.map(({name:u})=>u))})]}),children:[t(me,{children:[t(Tt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(Tt,{name:"region",label:r(`Region
区域`)}),t(Tt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(He,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Zh})]}),t(ae,{of:l}),t(I,{label:r(`Workers
工作节点`),columns:Um().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:O({page:m}),children:r(`Next page
下一页`)}),y("page")&&t("a",{href:O({page:null}),children:r(`First page
第一页`)})]})]})}function Yh(){let e=C(Vm,Wr),n=Hr().data,o=en(e,Vm,({name:s})=>s,Km);return t(E,{title:r(`Nodes
节点`),actions:t(h,{children:[t(Ut,{selection:o,actions:[io(o.rows,Vr(n)),lo(o.rows)]}),t($,{action:Sa(o.rows.map(({name:s})=>s))})]}),children:[t(ae,{of:e}),e.data?.items.map(s=>t(Na,{node:s},s.id)),t(I,{label:r(`Nodes
节点`),columns:Um(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(h,{children:[t(Wm,{summary:n}),t(Xh,{summary:n})]}),t(Jm,{})]})}function eg({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(k,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:N(e)}),t(S,{at:i}),n&&o&&t(tt,{id:T({namespace:n,job:o})})]}),t("div",{children:ft(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function Gm({total:e,available:n}){return t(Ge,{used:e-n,limit:e,text:`${eo(e-n)} / ${eo(e)}`})}var Oa=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Qm=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function tg({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=C(s?dn(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(ne,{rows:[[r(`Failed starts
失败的启动`),Oa([...new Set(n?.failed.map(Qm))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),Oa([...new Set(n?.worked?.map(Qm))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??N("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),Oa(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function ng({node:e}){let n=e.measured,o=e.status_set_at&&t(h,{children:[N(e.set_status)," · ",t(S,{at:e.status_set_at})," ",Ne(e.status_set_by)]});return t(h,{children:[t("div",{class:"card padded",children:t(ne,{rows:[[r(`Load
负载`),t(La,{node:e})],[r(`Processors
处理器`),n&&t(Ge,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(Gm,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(Gm,{total:n.disk_total,available:n.disk_available})]]})}),t(ne,{rows:[[r(`Role
角色`),zr(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(S,{at:e.evict_at})],[r(`Last contact
最近联系`),t(wn,{at:e.last_contact})],[r(`Lease
租约`),t(Ra,{node:e})],[r(`Clock
时钟偏差`),t(Aa,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:L(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),Pa(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(S,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(S,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(S,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(ut,{of:e.labels})]]}),n?.disk_nearly_full&&t(k,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(k,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(eg,{error:s},a))]})}function og({node:e}){let n=C(_("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(P,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:_("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(be,{of:n.data}),t(K,{of:n,children:({items:o,incomplete:s})=>t(I,{label:r(`Latest runs
最近的运行`),columns:In(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function rg({name:e}){let n=C(dn(e,"/details"),Wr),o=Hr().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(h,{children:[t($,{primary:!0,action:lo(i)}),s&&t($,{action:Dm(s)}),s&&t($,{action:Eo({node:s.name},s.silence)}),t($,{action:io(i,Vr(o))})]});return t(E,{title:s?.name??e,aside:s&&t(h,{children:[t(R,{state:s.status}),t(Oi,{silence:s.silence})]}),actions:l,children:t(K,{of:a,children:()=>s?t(h,{children:[t(Na,{node:s}),t(tg,{node:s}),t(ng,{node:s}),t(Vi,{node:s.name}),t(og,{node:s.name})]}):t(k,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}function sg({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,p=a&&!u.includes(a)?`${a} (${u||N(e??"")})`:u,f=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:N(l.outcome??"")}):"";return[m,p,f,i].filter(Boolean).join("; ")}var ag=e=>!!(e.node||e.started_at);function ig(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...ag(n.attempt)?[n.attempt]:[]].map(d=>{let p=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?sg(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:p?.length?p:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function Ur({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:g})=>g==="skipped").map(({name:g})=>g)),a=(n.left_out??[]).filter(g=>!o.has(g)).map(g=>{let b=`${n.name}/${g}`;return{key:b,name:b,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,result:n.state,counts:!0,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,d=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",u=m>0?[{...l,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})+d}]:[],p=n.items.map(g=>ig(n,g));return c||n.marked_done?[...[...p.flat(),...a].map(g=>({...g,result:n.state,counts:!1})),l]:[...p.flatMap(g=>g.map(b=>b===g.at(-1)?{...b,counts:!0}:b)),...a,...u]})}var Lt=({attempt:e})=>!!(e?.started_at&&e.node),Mn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function Kr(e){let n=e.filter(Lt),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Mn)}function Zm(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?Kr(a):a.findLast(Lt))??a.at(-1)}function Xm(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}var lg=250,Ym=500;function ed({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=x();if(ce(()=>{let b=new AbortController,v=setTimeout(()=>{wr({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},Ym,b.signal).then(w=>b.signal.aborted||d({grep:a,found:w}),w=>b.signal.aborted||d({grep:a,error:te(w).message}))},lg);return()=>{clearTimeout(v),b.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(Pe,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p,missing:f}=m.found,g=yr({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[p?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Ym}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),f&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:f})}`]}),u.map(b=>t("button",{class:b.stream,onClick:()=>c(b),children:[t("span",{class:"stamp",children:b.time&&Me(Date.parse(b.time),l).slice(11,19)}),t(vr,{line:b.text,pattern:g})]},`${b.stream} ${b.offset}`))]})}var at=18,cg=3;function mg(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?cg*at:e.chosenAt*at-e.scrolled;if(s>=0&&i>-at&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*at,0):i;return s*at-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/at),l),m=e.rows[c],d=m?Ac(n,m):-1;return d<0?0:e.scrolled+(d-c)*at}function td(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=Q({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=xn(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),ue(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:mg(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}var dg=400;function ug({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function nd(e,n,o){let[s,a]=x({reads:0,loaded:!1,complete:!1}),i=Q(!1),l=ug(e,s,n),{running:c,following:m}=n;return ce(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(g){f={error:te(g).message}}i.current=!1,a(g=>({...g,...f,reads:g.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?gn:u?dg:0);return()=>clearTimeout(p)},[e,l,c,m,s,o]),s}var pg=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,fg=/^[ -~]*$/;function hg(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function gg(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(pg)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function od(e,n,o){let s=[];for(let a of e)fg.test(a.text)?a.text.length>n?hg(a,n,s):s.push(a):gg(a,n,o,s);return s}W(["off","已关闭"]);var co=Ka("wrap",["on","off"],"off"),bg=103,yg=10,wg=8.5;function vg(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",wg]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(fr(c)).width/a;return i.set(c,m),m}}}function rd(e,n){let{width:o}=xn(e),s=co.value==="on"&&o>0?e.current:null,a=pe(()=>s&&vg(s),[s]),i=a?Math.max(Math.floor((o-bg)/a.column),yg):0;return pe(()=>a?od(n,i,a.widthOf):n,[n,i,a])}W(["off","已关闭"]);var ja=100;function kg({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(h,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&Me(c,o).slice(11,19)}),t("bdi",{children:t(Wt,{text:m})})]}),co.value==="on"&&!n?.start&&t("br",{})]})}function sd({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=x(()=>new gr(e)),[d,u]=x(()=>Rc(l)),[p,f]=x(!d),[g,b]=x(d),[v,w]=x(""),A=Q(null),{rows:M,extent:J}=m.buffer,ie=rd(A,M),we=pe(()=>d&&!g?Lc(ie,d,v):-1,[ie,d,g,v]),{top:Fe,bottom:ct,first:Qe,last:Ht}=Lo(A,ie.length,at),Vt=p?ie.length<ja:Fe<ja,G=td(A,{rows:ie,unwrapped:M,chosenAt:we},p),Ze=vt(()=>{G.current.rows=[],G.current.chosenAt=-1,b(void 0)},[G]),Xe=nd(m,{running:s,following:p,nearTop:Vt,nearBottom:ct>ie.length-ja,leap:g},Ze),Yr=({currentTarget:oe})=>{let mn=oe.scrollHeight-oe.scrollTop-oe.clientHeight<at/2;!mn&&oe.scrollTop<G.current.scrolled&&f(!1),mn&&oe.scrollTop>G.current.scrolled&&J.behind===0&&f(!0),G.current.scrolled=oe.scrollTop},ln=oe=>{f(oe==="end"),u(typeof oe=="object"?oe:void 0),b(oe)},Bn=X(n),Nt=y("regexp")==="true",cn=co.value==="on",fo=`${e.task}/${e.shard} #${e.attempt}`,es=J.before===0&&m.buffer.ranges.some(oe=>oe.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:fo}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:eo(J.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:v,onInput:oe=>w(oe.currentTarget.value)}),t("button",{class:"mono","aria-pressed":Nt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>Se({regexp:!Nt}),children:".*"}),t("button",{"aria-pressed":cn,title:r(`Wrap long lines
长行自动换行`),onClick:()=>co.value=cn?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>ln("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":p,onClick:()=>ln("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:Wa(to(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(se,{name:"download"})}),i]})]}),c,Xe.error&&t(k,{tone:"bad",children:Xe.error}),m.missing&&t(k,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),es&&Fe===0&&t(k,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),v&&o&&t("a",{class:"search-all",href:De(n,"logs",{grep:v,regexp:Nt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),v&&t(ed,{attempt:e,grep:br({text:v,regexp:Nt}),running:s,zone:Bn,onChoose:ln}),t("div",{class:cn?"lines wrapped":"lines",ref:A,tabIndex:0,role:"group","aria-label":fo,onScroll:Yr,children:[t("div",{style:{height:`${ie.length*at}px`,paddingTop:`${Qe*at}px`},children:ie.slice(Qe,Ht).map((oe,mn)=>t(kg,{row:oe,next:ie[Qe+mn+1],zone:Bn,chosen:kr(oe,ie[we])},`${oe.stream} ${oe.offset} ${oe.piece} ${oe.start??0}`))}),!Xe.loaded&&!Xe.error&&t(Pe,{}),Xe.loaded&&ie.length===0&&t(B,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}function xg(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Mn(e)||Lt(e)&&(!n||n==="lost"||!!o||!!s)}function $a(e,n,o){let s=Q(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&xg(i)?i:n;return s.current={scope:o,key:l?.key},l}var Tg=3,Jn=e=>e.map((n,o)=>t("code",{children:n},o)),ad=e=>e&&Jn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function id({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=Tg?t(h,{children:n===0?s:Jn(e)}):t("details",{children:[t("summary",{children:s}),Jn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function ld({run:e,one:{task:n,shard:o}}){let s=fe(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=C(Ie(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(ae,{of:a}),t(ne,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&Jn([o.name])],[r(`Items of the shard
分片的条目`),i&&t(id,{list:i})],[r(`Range of the shard
分片的范围`),l&&Jn([l])],[r(`Parameters of the run
运行的参数`),ad(e.params)],[r(`Parameters of the called run
被调用运行的参数`),ad(c)],[r(`Output
输出`),m?Jn([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(id,{list:d})]]})]})}var Ea=4,mo=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function Cg(e){let n=kt("task").slice(0,Ea).flatMap((o,s)=>Zm(e,o,kt("shard")[s],kt("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[Kr(e)??[]].flat()}function cd(e,n){let o=Cg(n),[s]=o,a=JSON.stringify([e.id,e.retries,kt("task"),kt("shard"),kt("attempt")]),i=$a(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function uo(e){let n=e.length>1?e.filter(o=>o.attempt):e;return O({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var Fa=e=>!e.command&&!Ie(e.namespace);function _g({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(tn,{name:e.name,number:e.attempt?.number})," ",t(R,{state:e.state})]})}function Sg({id:e,caller:n,others:o,children:s}){let{data:a}=C(fe(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&lt(m)?1500:void 0})),i=a?Ur(a):[],l=Kr(i),c=$a(i,l,String(a?.retries));return!a||!c||!(Lt(c)||Mn(c))?t(h,{children:s}):t(md,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function md({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(h,{children:[t(tn,{name:d,number:c?.number}),t(R,{state:m}),s&&t(ee,{id:e.id})]}),p=t(h,{children:[a&&t(_g,{one:a,href:s?Re(e.id):uo([a])}),o.length>0&&t("a",{class:"button icon-button",href:uo(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(se,{name:"cross"})})]}),f=Mn(n),g=s?.values??t(ld,{run:e,one:n},`${i.state} ${f??""}`);if(!l||!c||!Lt(n)){let w=t(P,{title:u,actions:p,children:[g,t(B,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),f&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(ee,{id:f})]}),n.why&&t(D,{cause:n.cause,text:n.why,job:T(e)})]})]});return f?t(Sg,{id:f,caller:{name:d,values:g},others:o,children:w},f):w}let b={run:e.id,task:i.name,shard:l.shard,attempt:c.number},v=o.length===0&&!s?y("line"):"";return t(sd,{attempt:b,job:T(e),searchesJob:Fa(e),running:!c.outcome,title:u,actions:p,line:v,children:g},v)}function Pg({one:{name:e,attempt:n}}){return n?.call?.executor?t(ne,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Rg(){let e=new AbortController,n=new MutationObserver(mo);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return mo(),()=>e.abort()}function dd({run:e,shown:n,newer:o}){let s=y("line");return ce(()=>s?Rg():void 0,[s]),t(h,{children:[n.map(a=>t(Pg,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(md,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}function ud({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function Ag({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(j(e.started_at)),s(j(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:Be(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Lg({attempt:e}){if(!e?.started_at)return[];let n=j(e.started_at);return[{from:n,to:j(e.ended_at)||(e.outcome?n:1/0)}]}function Ng({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var Og=24,Da=100;function jg(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=pe(()=>s(e),[e]),i=a.length>Da?s(e.slice(n,o+1)).slice(0,Da):a,l=C(i.length>0&&!Ie()?_("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Gr(e,n,o){let s=o&&t(Ni,{href:O({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function pd({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=x([0,Da]),m=vt((w,A)=>c([w,A]),[]),d=jg(o,i,l),u=pe(()=>n.flatMap(Lg),[n]),p=pe(()=>Xm(u,e.retries??0),[u,e.retries]),f={offsetOf:p,length:Math.max(p(j(e.ended_at)||yo.value),1)},g=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:Z(f.length)})]}),b=pe(()=>n.some(({attempt:w})=>w?.call),[n]),v=[{...Gr(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:A})=>zi(w,A?.number),cell:w=>t("a",{href:uo([w]),onClick:mo,"aria-current":a.includes(w)||void 0,children:t(tn,{name:w.name,number:w.attempt?.number})})},{...Gr(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(R,{state:w})},{...Gr(b?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:b?190:100,show:"minor",cell:({attempt:w,shard:A})=>w?.call?.executor&&!Ie(e.namespace)?t("a",{href:_("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(Et,{names:[d.get(w?.node??"")??(w?.node===A?.attempt.node?A?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:g||void 0,cell:w=>t(Ag,{one:w,axis:f})},{...Gr(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(ke,{}):t(nt,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let A=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if(A)return t(ud,{progress:A});let M=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),J=Ng(w);return t(h,{children:[M&&t(ee,{id:M})," ",(J||!M)&&t(D,{cause:w.cause,text:J,job:T(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(No,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>Lt(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:mo,href:uo([...a.slice(0,Ea-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(se,{name:"split"})})}];return t(I,{label:r(`Attempts
尝试`),tall:n.length<=Og,columns:v,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}var Ia=["state","shard","duration","start","node"],$g=10,Qr=({task:e})=>e.shards>1,Zr=e=>e.length>$g||e.some(Qr);function Eg(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var Fg=new Intl.Collator("en",{numeric:!0});function Dg(e,n,o){let s=he(),a=n==="node"?[...new Set(e.map(o))].sort(Fg.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>Rt(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-kn(m,s):0,start:({attempt:m})=>j(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function fd(e,{state:n,task:o,words:s,order:a}){let i=To(s),l=Eg(e),c=d=>`${d.name} ${d.shard&&Qr(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||Wn(c(d),i));return Dg(m,a,l)}function Xr(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:Rt(s);return[...n].sort(([s],[a])=>o(s)-o(a))}W(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var Ig={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Mg({tries:e,order:n,rows:o}){return t(me,{children:[t(Tt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(He,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:Xr(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>H(O({sort:s.currentTarget.value})),children:Ia.map(s=>t("option",{value:s,children:r(Ig[s])},s))}),t(je,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function hd({run:e,tries:n,shown:o}){let s=Zr(n),[a,i,l]=[y("state"),y("of"),y("q")],c=Ia.find(f=>f===y("sort"))??(s?"state":"shard"),m=pe(()=>fd(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=Q(null),u=JSON.stringify([a,i,l,c]),p=Q(u);return ue(()=>{p.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),p.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Mg,{tries:n,order:c,rows:m.length}),t(pd,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}var po=20,gd=e=>e.slice(0,po).join(", ")+(e.length>po?", …":"");function Jg({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var bd=e=>gd(Object.values(e.unstarted??{}).flat().map(Jg));function Bg({plan:e}){let n=(...o)=>gd(e.tasks.filter(({action:s})=>o.includes(s)).map(({name:s})=>s));return t(ne,{rows:[[r(`Kept
保留`),n("keep")],[r(`Marked as done
标记为完成`),n("mark_done")],[r(`Passed without running
未运行即跳过`),bd(e)],[r(`Will run
将运行`),n("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),n("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}async function qg(e,n){let o=s=>F("POST",fe(e.id,"/retry/plan"),s);try{return t(Bg,{plan:await o(n)})}catch(s){if(te(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await o({...n,mark_unstarted:!0}).then(bd,()=>"");if(!a)throw s;return t(k,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function zg({run:{tasks:e=[],cancelling:n}}){let o=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(o.length===0)return null;let s=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[o.slice(0,po).map(({name:a,shards:i,state:l})=>t(Je,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),o.length>po&&r(`and {n} more
另有 {n} 项`,{n:o.length-po})]}),o.some(a=>a.wait_driver==="job")&&t(Je,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Wg=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function yd({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=lt(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(k,{tone:"warn",children:[t(ms,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function Ma(e,n){let o=Ei(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[V(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>qg(e,a(c)),l=c=>F("POST",fe(e.id,"/retry"),a(c));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(h,{children:[t(Fi,{}),n?t(ms,{jobs:e.changed_jobs??[]}):t(yd,{run:e}),s.length>0&&t(ge,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(zg,{run:e}),t($t,{dryRun:i})]}),targets:o?[{...jo(e,""),perform:l}]:[]}}var wd=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Wg(e),targets:lt(e)&&e.current_version?[jo(e,"/update")]:[]});function vd(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],o=async a=>{let i=V(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=xt(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new ve(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await F("POST",fe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(h,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(yd,{run:e}),t(ge,{name:"task",label:r(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(z,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...jo(e,""),perform:o}]:[]}}var Ja=4;function kd({tries:e,task:n}){let o=re.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[Xr(e).map(([a,i],l)=>t(h,{children:[l>0&&o,t("a",{class:Be(a).tone,href:O({state:a,of:n?.name,q:null,view:null}),"aria-current":y("state")===a&&y("of")===(n?.name??"")||void 0,children:[L(i)," ",N(a)]})]},a)),s>0&&`${o}${L(s)} ${N("not_started")}`]})}function xd({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&Qr(a)).map(({task:a})=>a))],o=n.sort((a,i)=>Rt(a.state)-Rt(i.state)).slice(0,Ja),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(kd,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(kd,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?Z(Ae(a.duration)):a.started_at&&t(nt,{run:a})})]},a.name)),n.length>Ja&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-Ja})})]})}var Ba=20;function Hg({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,Ba).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(S,{at:s,job:T(e)}):r(`none yet
暂无`)]},o)),n.length>Ba&&r(`and {n} more
另有 {n} 项`,{n:n.length-Ba})]})}function Vg({run:e}){let n=T(e);return t(ne,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),Fa(e)&&t("a",{href:De(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),N(e.trigger)],[r(`Started by
发起者`),e.started_by&&Vn(e)],[r(`Requested by
请求人`),e.requested_by?.map(Ne).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&va(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(ee,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(S,{at:Yt(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(S,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(S,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Hg,{run:e})],[r(`Started
开始时间`),t(S,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(nt,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${L(e.tasks_done)} / ${L(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(Et,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(ut,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Ug({run:e}){let n=fe(e.id,"/why",{lang:re.value}),o=C(Ie(e.namespace)?null:n,{on:["run"],run:e.id,every:lt(e)?2e3:void 0}).data;if(!o?.cause||lt(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&ka(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=re.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(k,{tone:Be(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(D,{cause:a?void 0:o.cause,text:o.cause.text,job:T(e),frame:s?Si:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t($n,{why:o,job:T(e)})]}),t(Pi,{of:e,job:T(e)})]})}function Kg({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(k,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Ne(s.by)}):r(`Marked as done
标记为完成`)}),t(S,{at:s?.at,job:T(e)})]},o))})}function Gg({run:e}){let n=pe(()=>Ur(e),[e]),{shown:o,newer:s}=cd(e,n),a=y("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(Ue,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>H(O({view:c}))});return t(h,{children:[t(Vg,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.side&&t(k,{tone:"info",children:Ta()}),t(Kg,{run:e}),t(Ug,{run:e}),Ie(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(k,{tone:"warn",children:t(Ft,{of:e,job:T(e)})}),t(qr,{run:e}),t(P,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[Zr(n)&&t(xd,{tries:n}),a==="graph"?t(Er,{tasks:e.tasks?.map(pa)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>O({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(hd,{run:e,tries:n,shown:o})]}),t(dd,{run:e,shown:o,newer:s})]})}function Qg({id:e}){let n=C(fe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&lt(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(E,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:U(T(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(h,{children:[t(tt,{id:T(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:X(o&&T(o)),aside:o&&t(xa,{run:o}),actions:o&&!o.archived&&t(h,{children:[!o.command&&t(h,{children:[t($,{primary:!0,action:Ma(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t($,{action:Ma(o,!1)}),t($,{action:vd(o)}),t($,{action:wd(o)})]}),t($,{action:$o([o])})]}),children:[t(K,{of:n,children:s=>t(Gg,{run:s},re.value)}),n.error?.status===404&&!Ie()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}var Td=({job:e},n)=>De(T(e),"trends",{range:y("range"),task:n}),Zg=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:Td(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(so,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Td(e),title:T(e.job),children:t(Le,{id:T(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(At,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(At,{of:e.usual})}];function Xg({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(k,{tone:"warn",children:a.join(" ")}):null}function Yg(){let e=_("/v1/slowdowns",{...Ve(),...Ir(X())}),n=C(e,{every:5*ko}),o=n.data;return t(E,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(me,{children:[t(pt,{}),t(Mr,{})]}),t(ae,{of:n}),t(be,{of:o}),o&&t(Xg,{report:o}),(o??!n.error)&&t(I,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:Zg(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(Fr,{})]})}var qa=["waiting","running"];function eb(){let e=qa.filter(n=>n===y("state"));return t(E,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(me,{children:[t(pt,{}),t(He,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:qa})]}),t(Ui,{main:!0,answer:Wi({...Ve(),limit:Hi}),states:e.length>0?e:qa})]})}export{cp as Apply,fp as Audit,kp as Autoscale,Lp as Calendar,Ap as Calendars,_p as Cron,Nu as Edit,Jp as Events,Xd as Executors,Wp as Failures,wh as Job,jh as Ledger,Wh as MyJobs,rg as Node,Yh as Nodes,$p as Pool,jp as Pools,Gu as Receivers,Qg as Run,Ih as Runs,ju as Secrets,ep as Silences,Yg as Slowdowns,eb as Tasks,zu as Tokens};
